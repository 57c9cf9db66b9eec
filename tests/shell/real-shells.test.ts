import * as fc from 'fast-check'
import { describe, it } from 'vitest'
import { expectSame, has } from './shells.ts'

const FILES = {
  '.env': '# settings\nA=1\nB="two words"\n\nC=x=y\n',
  'lines.txt': 'beta 2\nalpha 10\ngamma 1\nalpha 10\n',
  'lib.sh': 'greet() { echo "hello $1"; }\nFROM_LIB=yes\nreturn 3\necho never\n',
  'child.sh': '#!/bin/sh\necho "$0 $# $1 ${MODE:-none} ${HIDDEN:-none}"\nexit 4\n',
}

const POSIX = String.raw`
echo "$PORT" '$PORT' \$PORT "a b"c $# "$1" $2
printf '[%s]' "$@" $@ "$*" "a$@b" $SPACED x$SPACED"y" $EMPTY "$EMPTY" ""; set --; printf '<%s>' "$@" "$*"
echo %{NONE:-1  2} "%{NONE-x  y}" %{PORT:+set} %{EMPTY:-d} %{EMPTY-d} %{NONE:=new} $NONE %{#PORT} "%{NONE2:-"q"}" "%{NONE2:-'q'}"
u=postgres://me:pw@db:5432/shop; echo %{u#*://} %{u##*/} %{u%:*} %{u%%:*} "%{u#"postgres"}" "%{u#'p*'}"
(: %{NONE:?is needed}) || echo refused; (set -u; echo $NONE) || echo unset; set -u; echo "%{NONE:-}" "$@"
IFS=:; x=a::b:; printf '[%s]' $x; IFS=' ,'; x='a , b,,c '; printf '[%s]' $x; echo "$*"
echo $((1 + 2 * 3)) $((7 / 2)) $((-7 % 3)) $((PORT + 1)) $((1 < 2 && 0)); i=1; i=$((i += 2)); echo $i $((010 + 0x10)) $((i > 2 ? 8 : 9)) $(( (1+2)*3 ))
echo "$(echo a; echo; echo)" $(echo "b   c") "$(echo "$(echo deep)")"; x=$(false); echo $?; x=$(exit 3) y=1; echo $?
false && echo a || echo b; ! true; echo $?; true | false; echo $?; false | true; echo $?
set -e; false || true; ! true; if false; then :; fi; false && true; f() { false; echo on; }; f || echo no; { false && true; }; echo alive; f; echo never
set -e; x=$(false; echo on); echo "$x"; (exit 6); echo never
for i in a "b c" $SPACED; do echo $i; done; for j; do echo $j; done; i=0; while [ $i -lt 5 ]; do i=$((i+1)); [ $i = 2 ] && continue; [ $i = 4 ] && break; echo $i; done
for a in 1 2; do for b in 1 2; do echo $a$b; continue 2; done; done; until [ -e made ]; do touch made; echo once; done
for x in web worker -h '*' ''; do case $x in web|api) echo serve;; w?rk*) echo work;; -*) echo option;; "*") echo star;; [!a-z]|'') echo empty; esac; done
f() { local v=in; g; return 7; }; g() { echo "$v $#"; }; v=out; f 1 2; echo $? $v; shift; echo "$1"
. ./lib.sh; echo $? $FROM_LIB; greet you; set -a; . ./.env; set +a; sh -c 'echo $A $B $C'
export $(grep -v '^#' .env | grep -v '^B' | xargs); printenv A C; HIDDEN=1; MODE=dev ./child.sh 'x y'; echo $? %{MODE:-gone}; env MODE=e sh child.sh
while IFS='=' read -r key value; do echo "$key|$value"; done < .env; echo 'a  b c\d' | { read x y; echo "$x|$y"; }; printf 'end' | { read x; echo $? $x; }
echo a > f; echo b >> f; cat f; cat < f > g; cat g none 2>&1 >/dev/null | wc -l; { echo out; echo err >&2; } 2>/dev/null; >&2 echo err; echo x > no/where || echo failed
exec 3>&1 >log; echo hidden; exec >&3; echo shown; cat log; echo t | tee -a log; wc -l < log
trap 'echo bye $?' EXIT; (echo inner); exit 3
trap 'echo caught' TERM; kill $$; echo after; trap - TERM; sleep 5 & kill $!; wait $!; echo $?; (exit 2) & wait $!; echo $?
eval "x=1; echo \$x"; cmd="echo a  b"; $cmd; set -- -a "$@"; echo "%{1#-}" $#; exec echo last; echo never
mkdir -p a/b/c; touch a/one.py a/two.py a/.hidden; echo a/*.py a/* a/*/ none* "a/*"; cp -r a z; mv z/one.py z/b; rm z/two.py; find z | sort; rm -r z; ls; ls -A a
mkdir d; mkdir d; echo $?; cp none x; echo $?; rm none; echo $?; rm -f none; echo $?; rm d; echo $?; cp d e; echo $?; cp lines.txt d/; cp -n .env d/lines.txt; head -1 d/lines.txt; mkdir e; cp -r d/. e; ls e; cd none || echo stay
ln -s lines.txt link; [ -L link ] && [ -f link ] && readlink link; echo new >> link; tail -n 1 lines.txt; ln -s .env link; echo $?; ln -sf .env link; rm link; ls -a | wc -l
touch f; [ -x f ] || echo plain; chmod +x f; stat -c '%a %s' f; chmod 600 f; chmod g+r,u-w f; stat -c %a f; chmod -x child.sh; ./child.sh; echo $?
[ -d . -a ! -f . ]; echo $?; [ -s lines.txt ]; echo $?; [ a = b -o 1 -lt 2 ]; echo $?; [ -z "" ]; echo $?; [ ]; echo $?; [ -n ]; echo $?; [ x -eq 1 ]; echo $?; [ ! = ! ]; echo $?; [ $NONE = a ]; echo $?; test \( a \); echo $?
grep -c alpha lines.txt; grep -q none lines.txt; echo $?; grep -E '^(be|ga)' lines.txt; grep -o '[0-9]\+' lines.txt; grep -iw ALPHA lines.txt; grep x none; echo $?; grep 'ta\|ma' lines.txt; echo '{"a":"ok"}' | grep '{"a":"ok"}'
sed 's/a/A/g; /^g/d' lines.txt; sed -n 's|^\(b.*\) \([0-9]\)$|\2 &|p' lines.txt; sed -i -E 's/(al)pha/\1/' lines.txt; cat lines.txt; printf 'a\r\n' | sed 's/\r$//'
cut -d' ' -f2 lines.txt | sort -n; sort -ru lines.txt; cut -c2-3 lines.txt; tr a-z A-Z < lines.txt | head -n 2; echo TRUE | tr '[:upper:]' '[:lower:]'; echo 'a  b' | tr -s ' ' | tr -d b; awk '{print $2, $1}' lines.txt; tail -n +3 lines.txt
printf '%s=%05d %-3s| %.2f %x %b\n' a 42 b 1.5 255 'x\ty'; printf '%s\n' a b; echo -n a; echo 'b\nc'; seq 3; seq 2 2 6; yes | head -2
basename /a/b.py .py; dirname /a/b.py; dirname b; basename a/; command -v cd; command -v nginx-none >/dev/null; timeout 0.01 sleep 5; echo $?
`

const DOCUMENTS = [
  "cat <<END\nport $PORT $(echo sub) \\$x \"q\" '$PORT' \\n\nEND\ncat <<'END' | tr a b\n$PORT a\nEND",
  'f() {\n\tcat <<-END > out\n\t\tindented\n\tEND\n}\nf; cat out; x=$(cat <<E\ninner\nE\n); echo $x `echo back`',
  'if true # comment\nthen\n  echo a \\\n    b &&\n  echo c |\n  cat\nelif false; then :\nelse :\nfi; echo a#b',
]

const BASH = String.raw`
set -o errexit -o pipefail -o nounset; false | true || echo failed; set -euo pipefail; false | true; echo never
set -o pipefail; (exit 3) | (exit 4) | true; echo $?
[[ $PORT == 8* && -n $SPACED ]] && echo a; [[ $EMPTY || ( a < b ) ]] && echo b; [[ $PORT == "8*" ]] || echo c; [[ ! -f none && PORT -gt 1 ]] && echo d; [[ db:5432 =~ ^([a-z]+):([0-9]+)$ ]] && echo %{BASH_REMATCH[2]}
args=(a "b c"); args+=(--port "$PORT"); printf '[%s]' "%{args[@]}" %{#args[@]} %{args[1]} "%{@:2}" "%{args[*]}"; f() { local list=(x y); echo %{list[1]}; }; f
x=Hello.World; echo %{x,,} %{x^^} %{x/o/0} %{x//o} %{x:1:3} %{x: -2} %{x/#H/J}; n=PORT; echo %{!n}; x+=!; echo $x
echo {1..3} a{b,c}d {03..05} "{1..2}" {a}; for ((i = 0; i < 3; i++)); do echo $i; done; ((i > 2)) && echo more; i=0; ((i++)); echo $? $i $((2 ** 10))
function f { echo -e 'a\tb' $'c\nd'; }; f &> out; cat out; read -r a b <<< "x y z"; echo $b; IFS=, read -ra parts <<< a,b; echo %{parts[1]}; source ./lib.sh; [ a == a ]
trap 'echo failed $?' ERR; false; true; false || true; sleep 5 & (exit 3) & wait -n; echo $?; kill $(jobs -p)
`

/** In the tables, %{ stands for a dollar sign and a brace, which would end up in JavaScript. */
const linesOf = (table: string): string[] => table.trim().replaceAll('%{', '${').split('\n')

describe.each(['dash', 'bash'] as const)('[P30] compared with the real %s', (shell) => {
  const scripts = [...linesOf(POSIX), ...DOCUMENTS, ...(shell === 'bash' ? linesOf(BASH) : [])]
  it.runIf(has(shell)).each(scripts)('%s', (script) => expectSame(shell, script, FILES))

  const text = fc.constantFrom('a', 'b c', '', ' ', '*', '-', '=', '#', '{', ':')
  const { list } = fc.letrec<Record<'part' | 'word' | 'command' | 'list', string>>((tie) => ({
    part: fc.oneof(
      { maxDepth: 3, depthIdentifier: 'script' },
      fc.constantFrom(
        'a',
        '1',
        'x:y',
        '\\ ',
        '\\$',
        '$v',
        '"$v"',
        '${v}',
        '$SPACED',
        '$EMPTY',
        '"$*"',
        '$#',
        '$?',
        '$2',
      ),
      text.map((one) => `'${one}'`),
      fc.tuple(text, fc.constantFrom('$v', '\\"', '\\\\', "'", '$*', '')).map((parts) => `"${parts.join('')}"`),
      fc
        .tuple(fc.constantFrom('v', 'EMPTY', 'NONE'), fc.constantFrom(':-', '-', ':+', '+'), tie('word'))
        .map((parts) => `\${${parts.join('')}}`),
      fc
        .tuple(fc.constantFrom('#', '##', '%', '%%'), fc.constantFrom('*', '?', '* ', 'a*', '[ab]'))
        .map((parts) => `\${v${parts.join('')}}`),
      tie('list').map((one) => `"$( ${one} )"`),
    ),
    word: fc.array(tie('part'), { minLength: 1, maxLength: 2 }).map((parts) => parts.join('')),
    command: fc.oneof(
      { maxDepth: 3, depthIdentifier: 'script' },
      fc.array(tie('word'), { maxLength: 3 }).map((words) => `printf '[%s]' ${words.join(' ')}`),
      fc.constantFrom('true', 'false', '(exit 3)', '[ -n "$v" ]', 'v=$SPACED', 'v=ab', 'set -- x'),
      fc.tuple(tie('list'), tie('list'), tie('list')).map(([a, b, c]) => `if ${a}; then ${b}; else ${c}; fi`),
      fc.tuple(tie('word'), tie('list')).map(([word, body]) => `for v in ${word}; do ${body}; done`),
      fc.tuple(tie('list'), tie('list')).map(([a, b]) => `case "$v" in (a*) ${a};; (*) ${b};; esac`),
      tie('list').map((one) => `( ${one} )`),
      tie('list').map((one) => `{ ${one}; } | cat`),
      tie('list').map((one) => `{ f() { ${one}; }; f y; }`),
    ),
    list: fc
      .array(fc.tuple(fc.constantFrom('; ', ' && ', ' || ', '\n', ' &&\n! '), tie('command')), {
        minLength: 1,
        maxLength: 3,
      })
      .map((commands) => commands.flat().slice(1).join('')),
  }))

  it.runIf(has(shell))('agrees on generated scripts', async () => {
    const script = fc
      .tuple(fc.constantFrom('', 'set -e; '), list)
      .map(([options, body]) => `v='a b'; ${options}${body}`)
    await fc.assert(
      fc.property(script, (one) => expectSame(shell, one)),
      { numRuns: Number(process.env['SHELL_RUNS'] ?? 100), seed: 7 },
    )
  })
})
