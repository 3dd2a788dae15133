# shellcheck shell=sh
# Starts the JVM of a command, for a clone, an installation and a project alike. Loaded after java.sh. The caller
# defines fail, sets launcher to this folder, and calls choose_options, optionally use_class_archive, and start.
: "${launcher:?}" "${java:?}" "${real:?}" "${major:?}"
archive='' pages=''

# what cannot be written must not look like success: without stdout the first file that Java opens would take its place
(: 3>&1) 2>/dev/null || fail 'stdout is closed; give it a file or /dev/null'

# in the locale C, Java would read letters beyond ASCII in arguments and names of files as question marks
case ${LC_ALL:-${LC_CTYPE:-${LANG:-C}}} in
  C | POSIX)
    LC_ALL=C.UTF-8
    export LC_ALL
    ;;
esac

# Sets options to the names of the argument files for the command line "$@". options.cmd chooses among the same files.
choose_options() {
  command=${1:-} subcommand=${2:-}
  collector=collector young=young-generation compiler=quick-compiler inlining=inlining pages=huge
  yield_to_user
  case $command in
    verify | explore | thresholds) ;;
    log) young=${young:+growing-generation} pages= ;;
    *) young='' pages= ;;
  esac
  case $command in
    # where code of ours runs long, not the solver, the optimising compiler is worth what it costs
    run | sample | node | propose | worker) compiler= ;;
    log) case $subcommand in serve | local) compiler=${compiler:+$inlining} ;; *) compiler= ;; esac ;;
    experiment | simulate) compiler=${compiler:+$inlining late-compiler} ;;
    verify)
      for argument; do
        [ "$argument" != --all ] || compiler=${compiler:+$inlining catalogue}
      done
      ;;
  esac
  case "$command $compiler" in
    'verify quick-compiler' | 'thresholds quick-compiler') compiler="$compiler${inlining:+ quick-inlining}" ;;
  esac
  options="$collector $young $compiler"
  case $command in node | log) options="$options member" ;; esac
  [ "$major" -lt 23 ] || options="$options jdk23"
}

# A default is left out where the user has chosen: Java refuses two collectors, and lets its command line win over
# its own variables.
yield_to_user() {
  customised='' debugged='' instrumented=''
  # options are split at blanks, and -Xlog:gc* names no files
  set -f
  given="${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${EARSHOT_JAVA_OPTS:-} ${_JAVA_OPTIONS:-}"
  for option in $given; do
    customised=yes
    option=${option#[\"\']}
    case ${option%[\"\']} in
      -XX:+UseSerialGC) ;;
      -XX:-UseSerialGC | -XX:+UseParallelGC | -XX:+UseG1GC | -XX:+UseZGC | -XX:+UseShenandoahGC | -XX:+UseEpsilonGC \
        | -XX:+AggressiveHeap) collector='' young='' ;;
      # a heap that may be too small for that young generation
      -Xm[sx]*[0-9][0-9][0-9][0-9][mM] | -Xm[sx][2-9][0-9][0-9][mM] | -Xm[sx]*[gG]) ;;
      -Xm[snx]* | -XX:*NewSize=* | -XX:NewRatio=* | -XX:*HeapSize=* | -XX:MaxRAM*) young= ;;
      -XX:*Tier* | -XX:CompilationMode=*) compiler= ;;
      -XX:*Inline*) inlining= ;;
      -XX:*Pages*) pages= ;;
      -agentlib:jdwp* | -Xrunjdwp*) debugged=yes ;;
      -javaagent:* | -agentlib:* | -agentpath:* | -XX:StartFlightRecording*) instrumented=yes ;;
      # a file of options may hold any of these
      @* | -XX:VMOptionsFile=* | -XX:Flags=*) collector='' young='' compiler='' pages='' instrumented=yes ;;
    esac
  done
}

# Sets archive to a class archive (JEP 310) for the jars of the class path $1, in the folder $2 or else in the user's
# cache. It is made if it is missing, damaged or outdated; archive stays empty if that fails.
use_class_archive() {
  # a member of a log would keep all of the archive in memory, for the sake of one start
  case "${command:-} ${subcommand:-}" in 'log serve' | 'log local') return 0 ;; esac
  # JDK 17 can crash when it shows an archived class of method handles to an agent or to Flight Recorder
  [ -z "$instrumented" ] || return 0
  # an archive fits one JVM, and holds the paths of the jars
  name=$(printf '%s\n' "$real" "$1" | cksum)
  name=${name%% *}-$major.jsa
  archive=$2/$name
  outdated "$1" || return 0
  if ! writable; then
    caches=$(cache_folder) || { archive=; return 0; }
    archive=$caches/cds/$name
  fi
  outdated "$1" || return 0
  writable || { archive=; return 0; }
  # a log would show an installation's first start as a hang; in a clone or a project it is part of a build
  if [ -t 2 ] || [ -n "${installed:-}" ]; then
    echo 'earshot: writing a class archive for quicker starts; this takes 20 s, once' >&2 || :
  fi
  dump_classes "$1" || archive=
}

# Prints the folder of the user's caches, by the rule of CacheFolder.java. Fails for a user without a home.
cache_folder() {
  case ${XDG_CACHE_HOME:-} in /*) printf '%s' "$XDG_CACHE_HOME/earshot" && return ;; esac
  case ${HOME:-} in /*) of_no_other_user "$HOME/.cache/earshot" && printf '%s' "$HOME/.cache/earshot" && return ;; esac
  account=$(id -un 2>/dev/null) || return
  case $account in *[!A-Za-z0-9._-]*) return 1 ;; esac
  eval "account=~$account"
  case $account in /*) printf '%s' "$account/.cache/earshot" ;; *) return 1 ;; esac
}

# Whether the folder $1, or else the nearest one above it, belongs to this user or to root.
of_no_other_user() {
  existing=$1
  while [ ! -e "$existing/" ]; do existing=${existing%/*}; done
  [ -n "$(find "$existing/" -prune \( -user "$(id -u)" -o -user 0 \) 2>/dev/null)" ]
}

# The JVM maps an archive without reading it, and crashes on a damaged one. A checksum would slow every start, so a
# stamp that is written after the archive holds its size.
intact() {
  { read -r stamped <"$archive.size" && actual=$(wc -c <"$archive"); } 2>/dev/null || return 1
  # shellcheck disable=SC3013 # dash, bash, ksh and BusyBox have it
  [ "${actual##* }" = "$stamped" ] && [ ! "$archive" -nt "$archive.size" ]
}

outdated() {
  intact || return 0
  # a build renews only the modules that have changed, which need not include the command's own jar
  rest=$real:$1:$(set +f && printf '%s:' "${1%/*}"/lib/earshot-*.jar)
  while [ -n "$rest" ]; do
    # shellcheck disable=SC3013 # dash, bash, ksh and BusyBox have it
    if [ "${rest%%:*}" -nt "$archive" ]; then return 0; fi
    rest=${rest#*:}
  done
  return 1
}

writable() {
  mkdir -p "${archive%/*}" 2>/dev/null && [ -w "${archive%/*}" ]
}

# The archive is static: a dynamic one leaves out libraries with old class files, such as picocli and ASM.
dump_classes() (
  # a random name, since containers that share the folder have equal process ids
  fresh=$(mktemp -d "$archive.XXXXXX") || exit
  trap 'rm -rf "$fresh"' EXIT
  trap 'exit 130' INT
  trap 'exit 143' TERM
  unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
  "$java" -XX:DumpLoadedClassList="$fresh/classes" "@$launcher/quick-compiler.args" "@$launcher/collector.args" \
    -cp "$1" dev.earshot.cli.Rehearsal \
    && "$java" -Xshare:dump -XX:SharedClassListFile="$fresh/classes" -XX:SharedArchiveFile="$fresh/archive" \
      "@$launcher/collector.args" -cp "$1" \
    && wc -c <"$fresh/archive" >"$fresh/size" || exit
  # after a power cut, a file that was renamed before it was on the disk can have its size and lack its content
  sync "$fresh/archive" || :
  mv -f "$fresh/archive" "$archive" && mv -f "$fresh/size" "$archive.size"
) </dev/null >/dev/null 2>&1

# Huge pages spare most faults of a new heap. Other systems do not know the option, or warn of it.
has_huge_pages_on_request() {
  { read -r modes </sys/kernel/mm/transparent_hugepage/enabled; } 2>/dev/null || return 1
  case $modes in *'[madvise]'*) ;; *) return 1 ;; esac
}

# Becomes the JVM. $1 says how to repair this Earshot; the other arguments are Java's, and override the chosen options.
start() {
  repair=$1
  shift
  if [ -t 1 ]; then
    { size=$(stty size <&3 2>/dev/null) || size=; } 3<&1
    set -- -Dearshot.out.terminal=true -Dearshot.columns="${size#* }" "$@"
  fi
  [ ! -t 2 ] || set -- -Dearshot.err.terminal=true "$@"
  for name in $options; do
    [ -r "$launcher/$name.args" ] || fail "'$launcher/$name.args' cannot be read; $repair"
    set -- "@$launcher/$name.args" "$@"
  done
  if [ -n "$archive" ]; then
    set -- -XX:SharedArchiveFile="$archive" -Xshare:auto '-Xlog:cds*=off' "$@"
    # moving the archive to a random address takes half of the JVM's start; these commands serve nobody, and do without
    case $command in
      verify | explore | thresholds | simulate | sample | list | -h | --help | -V | --version)
        set -- -XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=0 "$@"
        ;;
    esac
  fi
  if [ -n "$pages" ] && has_huge_pages_on_request; then
    set -- -XX:+UseTransparentHugePages "$@"
  fi

  # A JVM that cannot start exits with 1, the code of a refuted claim, and after exec nobody is left to correct that. So
  # a start that may fail is tried first, without running the command. A debugger would attach to the trial.
  # A class archive shows that this Java starts these jars, given the default options and limits.
  starts=${archive:+yes}
  [ -z "$customised" ] || starts=
  # shellcheck disable=SC3045 # dash, bash, ksh and BusyBox have these
  case $(ulimit -v 2>/dev/null; ulimit -d 2>/dev/null) in
    *[0-9]*) starts= ;;
  esac
  if [ -z "$starts$debugged" ] && ! said=$("$java" --dry-run "$@" </dev/null 2>&1); then
    [ -z "$said" ] || printf '%s\n' "$said" >&2
    fail "'$java' cannot start Earshot, see above; check EARSHOT_JAVA_OPTS, JAVA_TOOL_OPTIONS, JDK_JAVA_OPTIONS and ulimit -v, or $repair"
  fi
  exec "$java" "$@"
}
