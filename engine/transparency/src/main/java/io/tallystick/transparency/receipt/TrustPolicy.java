package io.tallystick.transparency.receipt;

import io.tallystick.base.TallystickException;
import io.tallystick.transparency.error.TransparencyError;
import io.tallystick.transparency.note.CheckpointText;
import io.tallystick.transparency.note.SignedNote;
import io.tallystick.transparency.note.VerifierKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * A verifier's policy: trusted logs and witnesses, and the quorum of witnesses for a checkpoint
 * (c2sp.org/tlog-policy).
 */
public final class TrustPolicy {
  private static final String NONE = "none";
  private static final String OWN_WITNESS = "a key of the log cannot be its witness";
  private static final Pattern WORD = Pattern.compile("[^ \t]+");

  private final List<LogEntry> logs = new ArrayList<>();
  private final Map<String, Witness> witnesses = new LinkedHashMap<>();
  private final Map<String, Group> groups = new LinkedHashMap<>();
  private String quorum;

  /**
   * A trusted log.
   *
   * @param key its name is the log's origin
   * @param url empty if the policy names none
   */
  public record LogEntry(VerifierKey key, String url) {}

  /**
   * A trusted witness.
   *
   * @param name in the policy
   * @param url its submission prefix; empty if the policy names none
   */
  public record Witness(String name, VerifierKey key, String url) {}

  private record Group(int threshold, List<String> members) {}

  /**
   * The trusted signatures on a checkpoint.
   *
   * @param log a trusted key of the log
   * @param witnesses with the times of their signatures, in seconds since 1970
   */
  public record Vouched(VerifierKey log, Map<Witness, Long> witnesses) {}

  private TrustPolicy() {}

  /**
   * Parses a policy file.
   *
   * @throws TallystickException {@code policy_malformed} (INVALID), with the line
   */
  public static TrustPolicy parse(String text) {
    TrustPolicy policy = parseLines(text);
    if (policy.quorum == null) {
      throw TransparencyError.POLICY_MALFORMED.error("the policy has no line \"quorum …\"");
    }
    return policy;
  }

  /** The witnesses of a file in the format of a policy, which needs no quorum. */
  public static List<Witness> parseWitnesses(String text) {
    TrustPolicy policy = parseLines(text);
    if (policy.witnesses.isEmpty() && policy.quorum == null) {
      throw TransparencyError.POLICY_MALFORMED.error("it has no line \"witness NAME KEY URL\"");
    }
    return List.copyOf(policy.witnesses.values());
  }

  private static TrustPolicy parseLines(String text) {
    TrustPolicy policy = new TrustPolicy();
    Set<String> grouped = new HashSet<>();
    int number = 0;
    for (String line : SavedText.normal(text).split("\n")) {
      number++;
      try {
        require(line.chars().allMatch(TrustPolicy::isAllowed), "it has a control character");
        String[] words =
            WORD.matcher(line).results().map(MatchResult::group).toArray(String[]::new);
        if (words.length > 0 && !words[0].startsWith("#")) {
          policy.read(words, grouped);
        }
      } catch (TallystickException | IllegalArgumentException e) {
        throw TransparencyError.POLICY_MALFORMED.error(
            "line " + number + " of the policy: " + e.getMessage(), e);
      }
    }
    return policy;
  }

  private static boolean isAllowed(int c) {
    return c == '\t' || (c >= ' ' && c != 0x7F);
  }

  private void read(String[] words, Set<String> grouped) {
    switch (words[0]) {
      case "log" -> {
        require(words.length == 2 || words.length == 3, "the form is: log VKEY [URL]");
        VerifierKey key = VerifierKey.parse(words[1]);
        require(logs.stream().noneMatch(log -> isSame(log.key(), key)), "this key is listed twice");
        require(witnesses.values().stream().noneMatch(one -> isSame(one.key(), key)), OWN_WITNESS);
        logs.add(new LogEntry(key, words.length == 3 ? words[2] : ""));
      }
      case "witness" -> {
        require(words.length == 3 || words.length == 4, "the form is: witness NAME VKEY [URL]");
        VerifierKey key = VerifierKey.parse(words[2]);
        requireNew(words[1]);
        require(logs.stream().noneMatch(log -> isSame(log.key(), key)), OWN_WITNESS);
        require(
            witnesses.values().stream().noneMatch(witness -> isSame(witness.key(), key)),
            "this key is listed twice");
        String url = words.length == 4 ? words[3] : "";
        witnesses.put(words[1], new Witness(words[1], key, url));
      }
      case "group" -> readGroup(words, grouped);
      case "quorum" -> {
        require(words.length == 2 && quorum == null, "exactly one line must be: quorum NAME");
        require(
            words[1].equals(NONE) || isDefined(words[1]), "an earlier line must define the name");
        quorum = words[1];
      }
      default -> require(false, "lines start with log, witness, group or quorum");
    }
  }

  private void readGroup(String[] words, Set<String> grouped) {
    require(words.length >= 4, "the form is: group NAME all|any|NUMBER MEMBER…");
    requireNew(words[1]);
    List<String> members = List.of(words).subList(3, words.length);
    for (String member : members) {
      require(isDefined(member), member + " must be defined on an earlier line");
      require(grouped.add(member), member + " is listed twice");
    }
    int threshold =
        switch (words[2]) {
          case "all" -> members.size();
          case "any" -> 1;
          default -> words[2].matches("[1-9][0-9]{0,3}") ? Integer.parseInt(words[2]) : 0;
        };
    require(
        threshold >= 1 && threshold <= members.size(),
        "a group needs all, any, or 1 to " + members.size());
    groups.put(words[1], new Group(threshold, members));
  }

  private void requireNew(String name) {
    require(!name.equals(NONE) && !isDefined(name), "a name must be new, and not \"none\"");
  }

  private boolean isDefined(String name) {
    return witnesses.containsKey(name) || groups.containsKey(name);
  }

  private static boolean isSame(VerifierKey one, VerifierKey other) {
    return Arrays.equals(one.publicKey(), other.publicKey());
  }

  private static void require(boolean holds, String rule) {
    if (!holds) {
      throw new IllegalArgumentException(rule);
    }
  }

  public List<LogEntry> logs() {
    return List.copyOf(logs);
  }

  public List<Witness> witnesses() {
    return List.copyOf(witnesses.values());
  }

  /**
   * Verifies every signature on a checkpoint whose key is in this policy.
   *
   * @throws TallystickException {@code log_not_trusted}, {@code signature_wrong} or {@code
   *     quorum_missing} (UNPROCESSABLE)
   */
  public Vouched check(SignedNote note) {
    CheckpointText checkpoint = CheckpointText.read(note.text());
    List<VerifierKey> log = new ArrayList<>();
    for (LogEntry entry : logs) {
      if (entry.key().signedAt(note).isPresent()
          && entry.key().name().equals(checkpoint.origin())) {
        log.add(entry.key());
      }
    }
    if (log.isEmpty()) {
      throw TransparencyError.LOG_NOT_TRUSTED.error(
          "no trusted log signed this checkpoint: the policy has no key of "
              + checkpoint.origin()
              + " that did");
    }
    Map<Witness, Long> vouching = new LinkedHashMap<>();
    for (Witness witness : witnesses.values()) {
      witness.key().signedAt(note).ifPresent(time -> vouching.put(witness, time));
    }
    Set<String> names = new LinkedHashSet<>();
    vouching.keySet().forEach(witness -> names.add(witness.name()));
    if (!quorum.equals(NONE) && !hasQuorum(names)) {
      throw TransparencyError.QUORUM_MISSING.error(
          "too few trusted witnesses signed this checkpoint: "
              + (names.isEmpty() ? "none" : String.join(", ", names))
              + "; the policy requires "
              + quorum);
    }
    return new Vouched(log.get(0), vouching);
  }

  /** A group's members are defined before it, so one pass decides all groups. */
  private boolean hasQuorum(Set<String> signed) {
    Set<String> reached = new HashSet<>(signed);
    groups.forEach(
        (name, group) -> {
          if (group.members().stream().filter(reached::contains).count() >= group.threshold()) {
            reached.add(name);
          }
        });
    return reached.contains(quorum);
  }
}
