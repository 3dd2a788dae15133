# shellcheck shell=sh
# Fetches Earshot's libraries, if they are missing. The caller defines fail.
: "${home:?}" "${work:?}"

# Whether the jars that were resolved are all still there.
resolved() (
  [ -s "$work/classpath" ] || exit 1
  set -f
  IFS=:
  # shellcheck disable=SC2013 # split at colons
  for jar in $(cat "$work/classpath"); do
    [ -e "$jar" ] || exit 1
  done
)

# Runs the build tool in the project's folder, and shows its output only if it fails.
fetch_libraries() {
  echo 'earshot: fetching the libraries' >&2
  tool=@tool@
  [ ! -x "$home/@tool@w" ] || tool=./@tool@w
  if ! said=$(cd "$home" && "$tool" @resolve@ </dev/null 2>&1); then
    printf '%s\n' "$said" >&2
    fail "fetching the libraries failed, see above; the same by hand, in '$home': $tool @resolve@"
  fi
}
