const WIDTH = 100

/** Writes an assertion. `message` is the inside of an f-string. */
export function formatAssert(condition: string, message: string): string[] {
  const text = `${/[{}]/.test(message) ? 'f' : ''}"${message}"`
  const line = `assert ${condition}, ${text}`
  return line.length + 4 <= WIDTH ? [line] : [`assert ${condition}, (`, `    ${text}`, ')']
}

export const indentLines = (lines: readonly string[]): string[] => lines.map((line) => line && `    ${line}`)

/** Escapes text for a regular expression that Python and JavaScript read alike. */
export const escapePattern = (text: string): string => text.replaceAll(/[\\^$.*+?()[\]{}|]/g, '\\$&')

/** The functions that claims call. A check's file has those that it needs, so its reader can see and change them. */
export const HELPERS = {
  assert_body: `def assert_body(response, expected):
    """Compares JSON. \`...\` stands for any value, and an object may have further fields."""
    __tracebackhide__ = True
    wrong = "; ".join(differences(response.json(), expected, "the body"))
    assert not wrong, f"{response.method} {response.url} returned the wrong body: {wrong}"


def differences(actual, expected, place):
    if isinstance(actual, dict) and isinstance(expected, dict):
        for name in expected:
            if name in actual:
                yield from differences(actual[name], expected[name], f'"{name}"')
            else:
                yield f'"{name}" is missing'
    elif isinstance(actual, list) and isinstance(expected, list):
        if len(actual) != len(expected):
            yield f"the length of {place} is {len(actual)}, expected {len(expected)}"
        else:
            for number, pair in enumerate(zip(actual, expected), 1):
                yield from differences(*pair, f"item {number} of {place}")
    elif expected is not ... and actual != expected:
        yield f"{place} is {json.dumps(actual)}, expected {json.dumps(expected, default=lambda _: '...')}"
`,
  count_records: `def count_records(response, text):
    """Counts the records that have this text, in however many of their fields."""

    def count(value):
        if isinstance(value, list):
            return sum(map(count, value))
        if isinstance(value, dict):
            nested = sum(count(one) for one in value.values() if isinstance(one, (list, dict)))
            return nested or int(any(map(count, [*value, *value.values()])))
        return int(isinstance(value, str) and text in value)

    try:
        return count(json.loads(response.text))
    except ValueError:
        return response.text.count(text)
`,
  committed: `def committed(lab, database, since):
    """Returns the statements that had rows and were not rolled back, in lower case and without quotes."""
    done, transactions = [], {}
    for one in lab.events("db.statement", process=database, since=since):
        text = " ".join(one.text.lower().replace('"', "").split())
        if re.match("begin|start", text):
            transactions[one.session] = []
        elif re.match("commit|rollback(?! to)", text):
            pending = transactions.pop(one.session, [])
            if text.startswith("commit") and not hasattr(one, "error"):
                done += pending
        elif one.rows:
            transactions.get(one.session, done).append(text)
    return done
`,
  ids_created_by: `def ids_created_by(lab, origin, calls):
    """Some responses were lost, so this repeats the calls. Safe attempts all return the same id."""
    ids = set()
    for call in calls:
        headers = {name: value for name, value in call.headers if name.lower() not in ("host", "content-length")}
        response = lab.request(call.method, origin + call.path, body=call.body.text, headers=headers)
        if response.ok and response.text.startswith("{") and "id" in response.json():
            ids.add(response.json()["id"])
    return ids
`,
  is_still_waiting: `def is_still_waiting(lab, caller, callee, since):
    """Whether the first call is open, and its caller has neither retried nor responded without it."""
    calls = lab.events("http.request", from_=caller, to=callee, since=since)
    ends = lab.events("http.response", since=since) + lab.events("http.failed", since=since)
    if not calls or any(end.exchange == calls[0].exchange for end in ends):
        return False
    responses = lab.events("http.response", process=caller, since=since)
    return all(one.t <= calls[0].t + 0.1 for one in calls + responses)
`,
}
