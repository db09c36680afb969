package io.tallystick.fx.bilateral.book;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.tallystick.fx.bilateral.event.FixingEvent;
import io.tallystick.fx.bilateral.event.MessagesEvent;
import io.tallystick.fx.bilateral.event.TermsEvent;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Where the desk's history has events whose confirmations and advices are not written, so that the
 * writer reads only that part. Times are nanoseconds since 1970.
 */
public final class UnwrittenMessages {
  /** Stands for the bank of fixings. No member has an empty name. */
  private static final String OWN_FIXINGS = "";

  /** By the bank whose events they are, since the history does not say which is the own one. */
  private final Map<String, Span> spans = new TreeMap<>();

  private Progress progress = new Progress(0, 0, 0);

  /** The times of the first and the last event, or a little more. */
  public record Span(@JsonProperty("fromNs") long fromNs, @JsonProperty("toNs") long toNs) {
    Span with(Span other) {
      return new Span(Math.min(fromNs, other.fromNs), Math.max(toNs, other.toNs));
    }
  }

  /**
   * @param writtenToNs the messages of the history up to this time are written
   * @param begunToNs a process has begun to write those up to this time
   * @param begunAtNs when it began
   */
  public record Progress(
      @JsonProperty("writtenToNs") long writtenToNs,
      @JsonProperty("begunToNs") long begunToNs,
      @JsonProperty("begunAtNs") long begunAtNs) {
    public boolean isUnfinished() {
      return begunToNs > writtenToNs;
    }
  }

  /** For snapshots. */
  record Stored(
      @JsonProperty("progress") Progress progress,
      @JsonProperty("spans") Map<String, Span> spans) {}

  public Progress progress() {
    return progress;
  }

  /** Empty if all messages of a bank's own desk are written. */
  public Optional<Span> of(String ownBank) {
    return Stream.of(ownBank, OWN_FIXINGS)
        .flatMap(bank -> Stream.ofNullable(spans.get(bank)))
        .reduce(Span::with);
  }

  /** Notes a bank's trade, amendment or cancellation. */
  public void add(String bank, long atNs) {
    spans.merge(bank, new Span(atNs, atNs), Span::with);
  }

  /** Notes a net, or its void. */
  void addAdvice(FixingEvent.Made terms, long atNs) {
    if (terms.basis() == FixingEvent.Basis.NET) {
      add(OWN_FIXINGS, atNs);
    }
  }

  /** Notes a trade that leaves its nets. */
  void addAmendment(TermsEvent event, long atNs) {
    if (event instanceof TermsEvent.Routed route && route.isGross()) {
      add(OWN_FIXINGS, atNs);
    }
  }

  void apply(MessagesEvent event, long atNs) {
    if (event instanceof MessagesEvent.Begun begun) {
      progress = new Progress(progress.writtenToNs, begun.toNs(), atNs);
    } else if (event instanceof MessagesEvent.Written written) {
      progress = new Progress(written.toNs(), progress.begunToNs, progress.begunAtNs);
      spans.values().removeIf(span -> span.toNs <= written.toNs());
      spans.replaceAll(
          (bank, span) -> new Span(Math.max(span.fromNs, written.toNs() + 1), span.toNs));
    }
  }

  /** Empty at a club. */
  Optional<Stored> stored() {
    return spans.isEmpty() && progress.begunToNs == 0
        ? Optional.empty()
        : Optional.of(new Stored(progress, spans));
  }

  void restore(Stored stored) {
    progress = stored.progress;
    spans.putAll(stored.spans);
  }
}
