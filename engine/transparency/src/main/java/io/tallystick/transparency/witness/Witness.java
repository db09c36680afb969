package io.tallystick.transparency.witness;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.hash.ConsistencyProof;
import io.tallystick.protocol.hash.Hash;
import io.tallystick.transparency.note.CheckpointText;
import io.tallystick.transparency.note.NoteKey;
import io.tallystick.transparency.note.NoteSignature;
import io.tallystick.transparency.note.SignedNote;
import io.tallystick.transparency.note.VerifierKey;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Processes requests for cosignatures. Its only state is the newest checkpoint of each log, stored
 * before its cosignature is returned. Processes one request at a time.
 */
public final class Witness {
  private static final int OK = 200;
  private static final int BAD_REQUEST = 400;
  private static final int FORBIDDEN = 403;
  private static final int NOT_FOUND = 404;
  private static final int CONFLICT = 409;
  private static final int UNPROCESSABLE = 422;
  private static final int SERVER_ERROR = 500;
  private static final int PROOF_MAX = 63;
  private static final String TEXT = "text/plain; charset=utf-8";
  private static final String SIZE = "text/x.tlog.size";

  private final List<VerifierKey> logs;
  private final List<NoteKey> keys;
  private final State state;
  private final LongSupplier seconds;

  /** Stores the newest checkpoint of each log. */
  public interface State {
    /**
     * The newest cosigned checkpoint of a log; empty for a new log. It has no signatures if it was
     * stored as a bare text.
     *
     * @throws TallystickException DAMAGED if what is stored is no checkpoint of this log
     */
    Optional<SignedNote> newest(String origin);

    /** Stores a checkpoint with its signatures; it is durable on return. */
    void store(String origin, SignedNote checkpoint);
  }

  /** An HTTP answer. */
  public record Answer(int status, String type, String body) {
    private static Answer of(int status, String why) {
      return new Answer(status, TEXT, why + '\n');
    }
  }

  private record Request(long oldSize, List<Hash> proof, SignedNote note) {}

  /**
   * Creates a witness.
   *
   * @param logs trusted keys; their names are the logs' origins
   * @param keys for signing
   * @param seconds supplies the current time in seconds since 1970
   */
  public Witness(List<VerifierKey> logs, List<NoteKey> keys, State state, LongSupplier seconds) {
    this.logs = List.copyOf(logs);
    this.keys = List.copyOf(keys);
    this.state = state;
    this.seconds = seconds;
  }

  /** Handles {@code POST …/add-checkpoint}. */
  public synchronized Answer add(byte[] body) {
    try {
      Request request = read(new String(body, StandardCharsets.UTF_8));
      return add(request, CheckpointText.read(request.note().text()));
    } catch (TallystickException problem) {
      return failure(problem);
    } catch (IllegalArgumentException malformed) {
      return Answer.of(BAD_REQUEST, malformed.getMessage());
    }
  }

  private static Answer failure(TallystickException problem) {
    return problem.kind() == ErrorKind.DAMAGED
        ? Answer.of(SERVER_ERROR, "this witness's stored checkpoint is damaged")
        : Answer.of(BAD_REQUEST, problem.getMessage());
  }

  /**
   * Handles a GET: the newest checkpoint of a log, with the log's and this witness's signatures.
   */
  public synchronized Answer get(String path) {
    try {
      return newest(path);
    } catch (TallystickException problem) {
      return failure(problem);
    }
  }

  private Answer newest(String path) {
    return logs.stream()
        .map(VerifierKey::name)
        .filter(origin -> WitnessPaths.checkpoint(origin).equals(path))
        .findFirst()
        .flatMap(state::newest)
        .filter(note -> !note.signatures().isEmpty())
        .map(note -> new Answer(OK, TEXT, note.write()))
        .orElseGet(() -> Answer.of(NOT_FOUND, "this witness has no checkpoint at this path"));
  }

  private static Request read(String body) {
    int end = body.indexOf("\n\n");
    String[] lines = body.substring(0, Math.max(0, end)).split("\n", -1);
    if (end < 0 || !lines[0].matches("old (0|[1-9][0-9]{0,18})") || lines.length > PROOF_MAX + 1) {
      throw new IllegalArgumentException("an old size, up to 63 hashes, an empty line, a note");
    }
    List<Hash> proof = new ArrayList<>();
    for (String line : List.of(lines).subList(1, lines.length)) {
      byte[] hash = Base64.getDecoder().decode(line);
      if (hash.length != Hash.BYTES) {
        throw new IllegalArgumentException("a line of the proof is not a hash");
      }
      proof.add(Hash.of(hash, 0));
    }
    byte[] note = body.substring(end + 2).getBytes(StandardCharsets.UTF_8);
    return new Request(Long.parseLong(lines[0].substring(4)), proof, SignedNote.read(note));
  }

  private Answer add(Request request, CheckpointText next) {
    List<VerifierKey> trusted =
        logs.stream().filter(key -> key.name().equals(next.origin())).toList();
    if (trusted.isEmpty()) {
      return Answer.of(NOT_FOUND, "this witness does not know the log " + next.origin());
    }
    List<NoteSignature> ofLog;
    try {
      ofLog = verified(trusted, request.note());
    } catch (TallystickException wrong) {
      return Answer.of(FORBIDDEN, wrong.getMessage());
    }
    if (ofLog.isEmpty()) {
      return Answer.of(FORBIDDEN, "no trusted key of the log signed this checkpoint");
    }
    if (request.oldSize() > next.size()) {
      return Answer.of(BAD_REQUEST, "the old size is greater than the checkpoint's");
    }
    CheckpointText known =
        state
            .newest(next.origin())
            .map(note -> CheckpointText.read(note.text()))
            .orElse(new CheckpointText(next.origin(), 0, Hash.OF_NOTHING));
    if (request.oldSize() != known.size()) {
      return new Answer(CONFLICT, SIZE, known.size() + "\n");
    }
    ConsistencyProof proof = new ConsistencyProof(known.size(), next.size(), request.proof());
    if (!proof.proves(known.root(), next.root())) {
      return Answer.of(UNPROCESSABLE, "the proof does not lead from the old tree to the new one");
    }
    long now = seconds.getAsLong();
    List<NoteSignature> signatures = keys.stream().map(key -> key.sign(next, now)).toList();
    state.store(next.origin(), new SignedNote(request.note().text(), ofLog).with(signatures));
    return new Answer(OK, TEXT, SignedNote.write(signatures));
  }

  /** One signature of each trusted key that has signed. Fails if any of theirs is invalid. */
  private static List<NoteSignature> verified(List<VerifierKey> trusted, SignedNote note) {
    return trusted.stream()
        .filter(key -> key.signedAt(note).isPresent())
        .flatMap(key -> note.signatures().stream().filter(key::isOf).limit(1))
        .toList();
  }
}
