# The Java version, JVM options and class path of each command. Sourced by ./tallystick in a checkout and by
# bin/tallystick in the package. Both first define where their jars are, as functions that print class paths:
#   client_class_path           for client commands: fewer jars make them start faster
#   server_class_path           for long-running processes
#   whole_class_path            for everything else in the engine
#   program_class_path MODULE   for a program beside the engine
#   load_class_path             for the load driver; in a checkout it has its own script
# and set
#   home                        the launcher's folder, from which a cluster's nodes are started
#   client_archive, server_archive, cards_archive, fx_archive   class data archives, or empty

say() { printf 'tallystick: %s\n' "$*" >&2; }

# The exit code is that of an internal error: 1 would mean that the command ran and found a problem.
fail() {
  say "$1"
  shift
  for line in "$@"; do printf '%s\n' "$line" >&2; done
  exit 12
}

# Whether the arguments ask for the help of a program beside the engine, which only that program can print.
asks_program_help() {
  [ "${1:-}" = help ] || return 1
  case ${2:-} in cards | fx | queue | load-test | gatling) ;; *) return 1 ;; esac
}

# --- Java 17 or later ----------------------------------------------------------------------------

# The major version of a Java home, read from its release file; starting Java to ask for it takes 0.1 s.
version_of_home() {
  [ -r "$1/release" ] || return 1
  sed -n 's/^JAVA_VERSION="\{0,1\}\([0-9][0-9]*\).*/\1/p' "$1/release"
}

version_of_java() {
  "$1" -version 2>&1 | sed -n 's/.*version "\([0-9][0-9]*\).*/\1/p' | head -n 1
}

# Sets java and release_options, and prepares the environment for them. The argument names what to install if there is
# no Java: a JDK or a runtime.
find_java() {
  clear_java_variables
  if [ -n "${JAVA_HOME:-}" ] && [ -x "$JAVA_HOME/bin/java" ]; then
    java=$JAVA_HOME/bin/java
    version=$(version_of_home "$JAVA_HOME" || version_of_java "$java")
    from="JAVA_HOME ($JAVA_HOME)"
  elif [ -x /usr/libexec/java_home ] && java_home=$(/usr/libexec/java_home -v 17+ 2>/dev/null); then
    java=$java_home/bin/java
    version=$(version_of_home "$java_home" || version_of_java "$java")
    from="/usr/libexec/java_home"
  elif java=$(command -v java); then
    real=$java
    while [ -L "$real" ]; do
      next=$(readlink "$real")
      case $next in
        /*) real=$next ;;
        *) real=$(dirname "$real")/$next ;;
      esac
    done
    java_home=$(dirname "$(dirname "$real")")
    version=$(version_of_home "$java_home" || version_of_java "$java")
    from="the PATH ($java)"
  else
    fail "no Java found: neither JAVA_HOME nor the PATH names one." \
      "Install $1 17 or later (for example Eclipse Temurin 17) and run this again."
  fi
  if [ "${version:-0}" -lt 17 ]; then
    fail "Java ${version:-of an unknown version} from $from is too old: 17 or later is needed." \
      "Install $1 17 or later, or set JAVA_HOME to one."
  fi
  # Akka, Netty and Agrona use sun.misc.Unsafe; LMDB, LZ4 and the solver are native. From 24 on Java warns of both.
  release_options=
  if [ "$version" -ge 24 ]; then
    release_options="--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow"
  fi
}

# --- options -------------------------------------------------------------------------------------

# G1: with ZGC the p99 of single transfers was 128 ms, compared with 17 ms. Regions of 4 MiB, so that a bulk body of 1
# MiB is not a humongous object, which would keep the collector marking constantly. A heap that has grown keeps its
# pages: allocating new ones costs more than it saves. Netty's leak detection is only on in tests. With less inlining, the
# optimizing compiler finishes the path of requests within the warm-up; that costs bulk requests about 5 %, which huge
# pages regain. The id index's filters are off the heap and grow with history (docs/operate/sizing.md), so their size
# is only a limit; Java's default would be the size of the heap.
server_options="-Xms512m -Xmx2g -XX:MaxDirectMemorySize=8g -XX:+UseG1GC -XX:G1HeapRegionSize=4m -XX:MaxHeapFreeRatio=100
  -XX:MaxInlineLevel=5 -XX:FreqInlineSize=120 -XX:InlineSmallCode=800
  -XX:+ExitOnOutOfMemoryError -Dio.netty.leakDetection.level=disabled
  --add-opens=java.base/java.nio=ALL-UNNAMED --add-opens=java.base/sun.nio.ch=ALL-UNNAMED"
walk_options="-Xmx2g -XX:MaxDirectMemorySize=8g -XX:+UseParallelGC
  --add-opens=java.base/java.nio=ALL-UNNAMED --add-opens=java.base/sun.nio.ch=ALL-UNNAMED"
# Simulated nodes log as much as real ones, several hundred lines per run.
simulate_options="-Xmx2g -XX:+UseParallelGC -Dlogback.configurationFile=logback-simulate.xml"
bulk_options="-Xmx512m -XX:+UseSerialGC"
program_options="-Xmx512m"
# With the default inlining, the compiler takes over half of a program's CPU time in its first minute.
lean_compiler="-XX:MaxInlineLevel=4 -XX:FreqInlineSize=100 -XX:InlineSmallCode=600"
# Almost nothing outlives an authorisation, so a small young generation has the shortest pauses.
acceptor_heap="-XX:+UseSerialGC -Xmn32m -Xms512m"
file_heap="-XX:+UseSerialGC -Xmn128m -Xms384m"
# For commands that take seconds: half of their time was spent in the optimizing compiler.
brief_options="-Xmx512m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xlog:disable"
keeper_options="-Xmx64m -XX:+UseSerialGC -XX:TieredStopAtLevel=1"
client_options="-Xmx128m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xlog:disable"
# Only the HTTP library logs in client commands. SLF4J would warn that it has no provider, or take long to start Logback.
no_log="-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider -Dslf4j.internal.verbosity=WARN"
# One collector thread and two compiler threads: the load driver must not take resources from the server. Its memory is
# allocated at the start: a collection that needs new pages takes 90 ms, which would count as the server's time.
driver_options="-Xms256m -Xmx512m -XX:+AlwaysPreTouch -XX:+UseSerialGC -XX:CICompilerCount=2"
# Gatling accesses the internals of Java's strings.
gatling_options="-Xmx1g -XX:+UseG1GC --add-opens=java.base/java.lang=ALL-UNNAMED"

# Opens a nameless pipe as descriptor 9. It fails without a writable temporary folder.
open_pipe() {
  pipe=$(mktemp -u "${TMPDIR:-/tmp}/tallystick.XXXXXXXX") && mkfifo -m 600 "$pipe" || return 1
  command exec 9<>"$pipe"
  rm -f "$pipe"
  [ -p /dev/fd/9 ]
}

# Only Java for Linux has this option, and it warns if the kernel has turned huge pages off.
huge_pages() {
  if grep -qs '\[madvise]' /sys/kernel/mm/transparent_hugepage/enabled; then
    printf -- -XX:+UseTransparentHugePages
  fi
}

# The option for a class data archive. Options are split at spaces where they are used, so an archive whose path
# contains a space is not used.
archive_option() {
  case $1 in
    '' | *\ *) ;;
    *) printf -- '-XX:SharedArchiveFile=%s' "$1" ;;
  esac
}

# The jars in a folder that client commands need.
client_jars() {
  separator=
  for one in "$1"/picocli-*.jar "$1"/jackson-*.jar "$1"/bcprov-*.jar "$1"/tallystick-*.jar \
    "$1"/httpclient5-*.jar "$1"/httpcore5-*.jar "$1"/slf4j-api-*.jar; do
    printf '%s%s' "$separator" "$one"
    separator=:
  done
}

# --- the user's options --------------------------------------------------------------------------

# One rule for every JVM: an option of TALLYSTICK_JAVA_OPTS displaces each default that it replaces or contradicts.
# Java itself takes the last value of most options. The heap and the collector are the exceptions: Java refuses two
# collectors or an initial size above the maximum, and ignores a share of the memory if there is a fixed size.

# Sets subject to what an option decides; it is empty unless that is the heap or the collector.
classify() {
  case $1 in
    *[\"\']*) subject= ;; # Part of another option's quoted value.
    -Xmx* | -XX:MaxHeapSize=*) subject=maximum ;;
    -Xms* | -XX:InitialHeapSize=* | -XX:MinHeapSize=* | -XX:SoftMaxHeapSize=* | -XX:OldSize=*) subject=initial ;;
    -Xmn* | -XX:NewSize=* | -XX:MaxNewSize=* | -XX:NewRatio=*) subject=young ;;
    -XX:MaxRAM* | -XX:MinRAM* | -XX:InitialRAM* | -XX:ErgoHeapSizeLimit=*) subject=share ;;
    -XX:+AggressiveHeap) subject=all ;;
    -XX:+UseG1GC | -XX:+UseSerialGC | -XX:+UseParallelGC | -XX:+UseZGC | -XX:+UseShenandoahGC | -XX:+UseEpsilonGC)
      subject=collector
      ;;
    -XX:-UseG1GC | -XX:-UseSerialGC | -XX:-UseParallelGC) subject=excluded ;;
    *) subject= ;;
  esac
}

# The size in an option such as -Xmx400m or -XX:NewSize=1g; 0 if it is malformed, which Java then reports.
bytes_of() {
  amount=${1#-Xm?}
  amount=${amount#*=}
  digits=${amount%[kKmMgGtT]}
  case $digits in '' | 0* | *[!0-9]*) digits=0 ;; esac
  case $amount in
    *[kK]) echo $((digits << 10)) ;;
    *[mM]) echo $((digits << 20)) ;;
    *[gG]) echo $((digits << 30)) ;;
    *[tT]) echo $((digits << 40)) ;;
    *) echo "$digits" ;;
  esac
}

# Whether the second option replaces or contradicts the first.
is_displaced_by() {
  classify "$1"
  [ -n "$subject" ] || return 1
  first=$subject
  classify "$2"
  case $first:$subject in
    *: | excluded:excluded) false ;;
    collector:excluded | excluded:collector) [ "${1#-XX:?}" = "${2#-XX:?}" ] ;;
    # A young generation is sized for one heap and one collector.
    "$subject:$subject" | all:* | *:all | young:*) true ;;
    maximum:share | initial:share | share:maximum) true ;;
    initial:maximum) [ "$(bytes_of "$1")" -gt "$(bytes_of "$2")" ] ;;
    maximum:initial | maximum:young | initial:young) [ "$(bytes_of "$1")" -lt "$(bytes_of "$2")" ] ;;
    *) false ;;
  esac
}

# Prints the options of the first list that the second does not displace, then the second list.
overlay() (
  for weak in $1; do
    for strong in $2; do
      if is_displaced_by "$weak" "$strong"; then continue 2; fi
    done
    printf '%s ' "$weak"
  done
  printf '%s' "$2"
)

# Prints the options of a JVM, given its defaults.
java_options() (
  merged=$(overlay "$*" "${TALLYSTICK_JAVA_OPTS:-}")
  subjects=
  for word in $merged; do
    classify "$word"
    subjects="$subjects $subject"
  done
  case $subjects in
    *collector* | *all*) ;;
    # Java does not look for another collector if its own choice is excluded.
    *excluded*)
      for other in G1 Serial Parallel; do
        case $merged in *"-XX:-Use${other}GC"*) continue ;; esac
        printf -- '-XX:+Use%sGC ' "$other"
        break
      done
      ;;
  esac
  printf '%s' "$merged"
)

# Moves the heap and collector options out of an environment variable, into taken.
take_from() {
  taken=
  rest=
  given=
  eval "given=\${$1:-}"
  for word in $given; do
    classify "$word"
    if [ -n "$subject" ]; then taken="${taken:+$taken }$word"; else rest="${rest:+$rest }$word"; fi
  done
  [ -n "$taken" ] || return 0
  if [ -n "$rest" ]; then export "$1=$rest"; else unset "$1"; fi
}

# Every JVM reads Java's own variables, the child Cassandra too, so their heap and collector options are removed. Java
# ranks _JAVA_OPTIONS above the command line, so its options still displace the defaults. Sets ignored_options.
clear_java_variables() {
  ignored_options=
  [ -n "${JAVA_TOOL_OPTIONS:-}${JDK_JAVA_OPTIONS:-}${_JAVA_OPTIONS:-}" ] || return 0
  for variable in JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS; do
    take_from "$variable"
    [ -z "$taken" ] || ignored_options="${ignored_options:+$ignored_options, }$taken in $variable"
  done
  take_from _JAVA_OPTIONS
  TALLYSTICK_JAVA_OPTS=$(overlay "$taken" "${TALLYSTICK_JAVA_OPTS:-}")
  export TALLYSTICK_JAVA_OPTS
  for word in $taken; do
    case " $TALLYSTICK_JAVA_OPTS " in *" $word "*) continue ;; esac
    ignored_options="${ignored_options:+$ignored_options, }$word in _JAVA_OPTIONS"
  done
}

# --- running -------------------------------------------------------------------------------------

# Runs a program of a module beside the engine. Arguments: its folder, its main class, its arguments.
run_program() {
  class_path=$(program_class_path "$1")
  main=$2
  shift 2
  # shellcheck disable=SC2046,SC2086
  exec "$java" $release_options $(java_options "$program_options") "-Dtallystick.home=$home" \
    -cp "$class_path" "$main" "$@"
}

# Patterns with a dash match an option before the verb, which is then unknown here: they choose what suits all of the
# noun's commands.
run_command() {
  on_out_of_memory=
  command=${1:-}
  case $command in cluster | tls | transfer | ledger | receipt | log | approval | archive) command="$command ${2:-}" ;; esac
  case $command in
    start | demo | "cluster start" | "cluster demo" | "cluster restart" | "cluster rolling-restart")
      [ -z "$ignored_options" ] ||
        say "ignoring $ignored_options: set a node's heap and collector in TALLYSTICK_JAVA_OPTS."
      ;;
  esac
  case $command in
    cards)
      shift
      case "${1:-} ${2:-}" in
        "file import") program_options="$program_options $lean_compiler $file_heap" ;;
        demo* | serve* | "window report") ;;
        "acceptor key") program_options=$brief_options ;;
        "acceptor "*) program_options="$program_options $lean_compiler $acceptor_heap" ;;
        "issuer simulate") program_options="$program_options -XX:TieredStopAtLevel=1 $acceptor_heap" ;;
        "card import") ;;
        -* | "file -"* | "card -"* | "window -"*) ;;
        *) program_options="$brief_options $(archive_option "$cards_archive")" ;;
      esac
      run_program cards io.tallystick.cards.app.cli.CardsMain "$@"
      ;;
    fx)
      shift
      case "${1:-} ${2:-}" in
        "trade import") program_options="$program_options $lean_compiler $file_heap" ;;
        serve*) program_options="$program_options $lean_compiler" ;;
        demo* | "value-date settle") ;;
        -* | "trade -"* | "value-date -"*) ;;
        *) program_options="$brief_options $(archive_option "$fx_archive")" ;;
      esac
      run_program fx io.tallystick.fx.app.cli.FxMain "$@"
      ;;
    load-test)
      shift
      # shellcheck disable=SC2046,SC2086
      exec "$java" $release_options $(java_options "$driver_options") -cp "$(load_class_path)" \
        io.tallystick.load.LoadDriver --root "$home" "$@"
      ;;
    queue)
      shift
      run_program fx io.tallystick.queue.cli.QueueMain "$@"
      ;;
    start | demo)
      options="$server_options $(huge_pages) $(archive_option "$server_archive") -Xlog:cds=off"
      # The heap that cluster start gives its nodes. One option at a time: --heap may be below their initial size.
      for size in ${TALLYSTICK_CLUSTER_HEAP:-}; do options=$(overlay "$options" "$size"); done
      # The JVM's own exit has the fixed code 3, which invites a retry. So the JVM writes to a pipe instead, and
      # OutOfMemoryExit halts it with 12. No shell stays in between: signals must reach the JVM.
      if open_pipe 2>/dev/null; then
        options="$options -XX:-ExitOnOutOfMemoryError -Dio.tallystick.outOfMemoryPipe=/dev/fd/9"
        on_out_of_memory="-XX:OnOutOfMemoryError=echo >&9"
      fi
      class_path=$(server_class_path)
      ;;
    "cluster keep-cassandra")
      # It outlives the command that starts it, so it needs its own jars, like a server. It also has its own heap: JVM
      # options in the environment apply to the nodes.
      options=$keeper_options
      TALLYSTICK_JAVA_OPTS=
      class_path=$(server_class_path)
      ;;
    "cluster -"* | "tls -"* | "transfer -"* | "ledger -"* | "receipt -"* | "log -"* | "approval -"*)
      options=$walk_options
      class_path=$(whole_class_path)
      ;;
    # They keep a ledger with the classes of a node, and may run for longer than a build lasts.
    "log monitor" | "archive mirror" | "archive -"*)
      options=$walk_options
      class_path=$(server_class_path)
      ;;
    # These read the nodes' settings or write their folders, with the classes that nodes use for them.
    "archive "* | "log key" | "cluster start" | "cluster restart" | "cluster rolling-restart")
      options=$client_options
      class_path=$(whole_class_path)
      ;;
    verify | recover | rebuild | restore | "cluster demo" | "cluster rebuild" | "tls create" | "tls issue" | "tls dev")
      options=$walk_options
      class_path=$(whole_class_path)
      ;;
    simulate)
      options=$simulate_options
      class_path=$(whole_class_path)
      ;;
    # Spreadsheets and report pages require libraries that no other client command needs.
    import | "approval screen")
      options="$bulk_options $no_log"
      class_path=$(whole_class_path)
      ;;
    "transfer split" | "transfer trace")
      options="$brief_options $no_log"
      class_path=$(whole_class_path)
      ;;
    # A register or a supply receipt is held in memory.
    "ledger holder" | "ledger supply" | "receipt verify")
      options="$brief_options $no_log $(archive_option "$client_archive")"
      class_path=$(client_class_path)
      ;;
    export | "transfer net")
      options="$bulk_options $no_log"
      class_path=$(client_class_path)
      ;;
    *)
      options="$client_options $no_log $(archive_option "$client_archive")"
      class_path=$(client_class_path)
      ;;
  esac
  # shellcheck disable=SC2046,SC2086
  exec "$java" $release_options ${on_out_of_memory:+"$on_out_of_memory"} $(java_options "$options") \
    -Djdk.console=java.base "-Dtallystick.home=$home" -cp "$class_path" io.tallystick.cli.Main "$@"
}
