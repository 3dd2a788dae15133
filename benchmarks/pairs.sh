# shellcheck shell=bash
# Sourced by the scripts that can measure another release in turn with this one. Linux only.
# EARSHOT names the launcher to measure, this clone's by default. OTHER names the launcher of another release, if any.
export LC_ALL=C
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
this=$(realpath "${EARSHOT:-$root/earshot}")
other=${OTHER:+$(realpath "$OTHER")}
# the launchers build, and make their class archives
"$this" list >/dev/null
[ -z "$other" ] || "$other" list >/dev/null

# Prints a table with the heading $1, of the means of the lines "row, this or other, CPU seconds" on stdin.
print_means() {
  awk -F '\t' -v heading="$1" -v paired="$other" '
    !seen[$1]++ { rows[++n] = $1 }
    { sum[$1, $2] += $3; count[$1, $2]++ }
    function mean(row, side) { return sprintf("%.1f", sum[row, side] / count[row, side]) }
    END {
      print "| " heading " | CPU, s |" (paired ? " the other release | ratio |" : "")
      print "|---|--:|" (paired ? "--:|--:|" : "")
      for (i = 1; i <= n; i++) {
        ours = mean(rows[i], "this")
        printf "| %s | %s |", rows[i], ours
        if (paired) printf " %s | %.2f |", mean(rows[i], "other"), ours / mean(rows[i], "other")
        print ""
      }
    }'
}
