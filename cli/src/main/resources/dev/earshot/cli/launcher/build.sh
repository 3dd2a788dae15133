# shellcheck shell=sh
# Builds, in a clone, what the command needs if that is missing or older than its sources. Loaded after java.sh.
: "${home:?}" "${target:?}" "${jar:?}" "${command?}" "${java:?}" "${real:?}" "${need_java:?}"
stamp=$target/earshot.built
# the archive that install unpacks
[ "$command" != install ] \
  || package=$home/maven/distribution/target/earshot-$(sed -n 's|^  <version>\(.*\)</version>.*|\1|p' "$home/pom.xml").tar.gz

# Whether a source, or one of the further paths, is newer than the file: the folders are looked at too, so a deleted source counts.
older_than_sources() {
  [ -e "$1" ] || return 0
  built=$1
  shift
  newer=$(find "$home/pom.xml" "$home"/*/pom.xml "$home"/*/src/main "$home"/maven/*/pom.xml "$home"/maven/*/src/main \
    "$@" -newer "$built" -print 2>/dev/null | head -n 1)
  [ -n "$newer" ]
}

# A build by hand leaves a jar and no stamp; what is newer than all sources is good, whoever made it.
stale() {
  [ -e "$jar" ] || return 0
  case $command in
    install)
      older_than_sources "$package" "$home/earshot" "$home"/*.md "$home/docs"
      return
      ;;
    # a new project carries the artifacts, of which the plugin is built last
    new) ! older_than_sources "$home/target/repository/dev/earshot/earshot-maven-plugin" || return 0 ;;
  esac
  older_than_sources "$stamp" && older_than_sources "$jar"
}

build() {
  [ -x "$(dirname "$real")/javac" ] || [ -x "$(dirname "$java")/javac" ] \
    || fail "'$java' comes without javac, which building Earshot takes; $need_java"
  mvn=${MVN:-mvn}
  command -v "$mvn" >/dev/null 2>&1 \
    || fail "no Maven: '$mvn' is not on PATH; building Earshot takes Maven 3.8.7 or newer: install it, or set MVN to its mvn"
  printf 'earshot: building, once and after changes to the sources; the first time Maven fetches what it needs\n' >&2
  case $command in
    install) goal='-Parchive -Dmaven.test.skip -pl maven/akka,maven/distribution -am package' ;;
    new) goal='-Parchive -Dmaven.test.skip -Dmaven.javadoc.skip -pl maven/akka,maven/plugin -am package' ;;
    *) goal='-Dmaven.test.skip -Dmaven.javadoc.skip -pl cli -am package' ;;
  esac
  # as old as the start of the build, so that what is edited meanwhile counts as newer
  started=$target/earshot.started
  : >"$started"
  # shellcheck disable=SC2086 # several arguments, by intent
  status=$(cd "$home" && exec 3>&1 && {
    "$mvn" -B $goal </dev/null 2>&1 3>&- && printf 0 >&3 || printf 1 >&3
  } | build_progress >&2 3>&-)
  [ "$status" = 0 ] || fail "the build failed, see above; the same by hand, in '$home': $mvn $goal"
  mv "$started" "$stamp"
  printf 'earshot: built\n' >&2
}

# Maven's output, reduced to the modules and to what went wrong; on a terminal also how many files it has fetched.
build_progress() {
  fetched=0
  clear=
  [ ! -t 2 ] || clear=$(printf '\r\033[K')
  while IFS= read -r line; do
    case $line in
      *' Downloaded from '*)
        fetched=$((fetched + 1))
        [ -z "$clear" ] || printf '%searshot: fetched %d files' "$clear" "$fetched"
        ;;
      '[INFO] Building Earshot '*) printf '%searshot:%s\n' "$clear" "${line#\[INFO\]}" ;;
      '[ERROR]'* | '[FATAL]'* | 'Error:'*) printf '%s%s\n' "$clear" "$line" ;;
    esac
  done
  [ -z "$clear" ] || printf '%s' "$clear"
}

# The lock is a file that names the process that holds it, so that one whose holder was killed is noticed. It is no
# link, as it was up to 0.7.0, since some file systems have none. Every turn of the loop counts towards a limit.
take_lock() {
  waited=0 unexplained=0
  until said=$( (set -C && [ ! -L "$lock" ] && echo "$$" >"$lock") 2>&1); do
    holder=$(readlink "$lock" 2>/dev/null || cat "$lock" 2>/dev/null || :)
    if [ -n "$holder" ] && kill -0 "$holder" 2>/dev/null; then
      [ "$waited" -gt 0 ] || printf 'earshot: waiting for the build of process %s\n' "$holder" >&2
      [ "$waited" -lt 900 ] \
        || fail "process $holder has held '$lock' for 15 minutes; if it is not building Earshot, remove that file"
      waited=$((waited + 2))
      sleep 2
    else
      [ "$unexplained" -lt 5 ] || fail "the lock '$lock' cannot be made${said:+ ($said)}; remove it if it is there"
      unexplained=$((unexplained + 1))
      # a holder may not have written its number yet
      if [ -n "$holder" ]; then rm -f "$lock" 2>/dev/null || :; else sleep 1; fi
    fi
  done
}

# One build at a time.
locked_build() {
  { mkdir -p "$target" && [ -w "$target" ]; } 2>/dev/null \
    || fail "'$target' cannot be written to, and Earshot has to be built there; use a clone of your own, or an installation"
  lock=$target/earshot.lock
  take_lock
  trap 'rm -f "$lock"' EXIT
  trap 'exit 130' INT
  trap 'exit 143' TERM
  ! stale || build
  rm -f "$lock"
  trap - EXIT INT TERM
}

! stale || locked_build
