"""What must hold in every check, and the traffic that tries to break it."""

import pytest
from test_streaming import HISTORY, KEEP, ONE_ENDING, PHONE, UNCHANGED, expect_ending, pause, script

# Each is one token. Some look like JSON, or like the syntax of server-sent events.
TOKENS = ["null", "true", "1.50", '"hi"', "    ", "\n\n\n\n", "a\r\nb", ": é ", "data", "done", "tea ", "tea "]
TWISTS = [
    {"filtered": True},
    {"trouble": pause(1, 4.7)},
    {"trouble": pause(1, 5.5)},
    {"wait": 5500},
    {"status": 401},
    {"text": ""},
    {"trouble": pause(0, 5.5)},
    *({"trouble": {"after": after, "kind": kind}} for kind in ("disconnect", "error", "end") for after in (0, 12)),
]
MAX_TOKENS = 500
PATIENCE_MS = 5000


@pytest.mark.promise
@pytest.mark.hint(UNCHANGED)
def text_arrives_unchanged(history):
    """A reader gets exactly what the model wrote, until either of them stops"""
    for seen, reply in scripted_answers(history):
        text, _ = outcome_of(reply)
        expected = text[: len(seen["text"])] if has_left(seen) else text
        assert seen["text"] == expected, f"the phone showed {seen['text']!r}, expected {expected!r}"


@pytest.mark.promise(except_in=["test_streams", "test_reader_leaves", "test_history"])
@pytest.mark.hint(ONE_ENDING)
def each_stream_says_how_it_ended(history):
    """A stream ends with `done` and the model's reason if there is one, and otherwise with `error`"""
    for seen, reply in scripted_answers(history):
        if has_left(seen) and seen["seconds"] < 8:
            continue
        text, reason = outcome_of(reply)
        how = f"stopped with the reason {reason}" if reason else "failed"
        what = f"the provider {how} after {len(text) // 4} tokens"
        expect_ending(seen, "done" if reason else "error", what)
        data = seen["events"][-1]["data"]
        assert reason in (None, data), f"{what}, and the data of `done` was {data!r}, expected {reason!r}"
        assert "eu-7" not in str(data), f"{what}, and the reader was told {data!r}, expected a message of your own"


@pytest.mark.promise(within=3, except_in=["test_streams", "test_reader_leaves"])
@pytest.mark.hint(KEEP)
def the_history_has_what_was_sent(history, lab):
    """The history has one entry for each question, with the text that was sent"""
    asked, kept = history.requests("POST /questions"), lab.get(HISTORY).json()
    assert len(kept) == len(asked), f"the history had {len(kept)} entries, expected {len(asked)}, one for each question"
    for post in (post for post in asked if post.ok and not post.is_cut):
        question, shown = post.request_json["text"], post.json()["text"]
        answers = [entry["answer"] for entry in kept if entry["question"] == question]
        # When a reader leaves, one piece may still be on its way.
        most = len(shown) + 4 * has_left(post.json())
        assert any(answer.startswith(shown) and len(answer) <= most for answer in answers), (
            f"for the question {question!r}, the history had {answers}, expected {shown!r}"
        )


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""
    traffic.setup(lambda lab: list(TWISTS))
    traffic.route(next_twist)
    traffic.exceed(traffic.find_limit("assistant", most=100))
    # Varied requests would need another world, and the client's first call in each is costly.
    traffic.run(rounds=len(TWISTS) - 2, timeout=30, vary=False)


def next_twist(turn):
    if turn.given:
        return question(turn, turn.given.pop(), leave_after=20)
    return question(turn, {}, leave_after=turn.choice([0.2, 0.43, 0.6]))


def question(turn, twist, leave_after):
    # An earlier question must reach the provider before its script changes.
    turn.lab.sleep(0.2)
    script(turn.lab, {"text": "".join(turn.shuffled(TOKENS)), "times": 99, **twist})
    text = f' Is "Thé" {turn.number} green?\n'.ljust(2000 if "filtered" in twist else 0, "?")
    return "POST", PHONE, {"text": text, "leave_after": leave_after}


def has_left(seen):
    return seen["connection"] == "closed by the reader"


def scripted_answers(history):
    """Yields what each reader saw, with the provider's script, if that had only one reply."""
    replies = []
    for request in history.requests("PUT /lab/replies", "POST /questions"):
        if request.method == "PUT":
            replies = request.request_json
        elif len(replies) == 1 and request.ok and not request.is_cut and not request.faults():
            yield request.json(), replies[0]


def outcome_of(reply):
    """Returns the text that arrives from the provider in time, and its `finish_reason`, if any."""
    text, trouble = reply["text"], reply.get("trouble")
    if "status" in reply or reply.get("wait", 0) > PATIENCE_MS:
        return "", None
    if trouble and (trouble["kind"] != "pause" or trouble["ms"] > PATIENCE_MS):
        return text[: 4 * trouble["after"]], None
    if len(text) > 4 * MAX_TOKENS:
        return text[: 4 * MAX_TOKENS], "length"
    return text, "content_filter" if reply.get("filtered") else "stop"
