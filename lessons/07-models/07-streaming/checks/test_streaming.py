"""What a reader gets from the assistant, and what the provider bills for it."""

import pytest

PHONE = "http://phone:8002/questions?show_events=true"
HISTORY = "http://assistant:8001/history"
HOST = "api.llm.example"
PROVIDER = f"https://{HOST}/lab"

STREAM = "Pass `stream=True`, and yield an event named `text` for each piece as soon as it arrives."
UNCHANGED = (
    "Pass each piece on unchanged, as `data`: even one that is only spaces. Skip only None and the empty string."
)
ONE_ENDING = "End each stream with one event: `done` if a `finish_reason` has arrived, and otherwise `error`."
KEEP = "Append to the history once, in a `finally` block: it also runs when the generator is cancelled."


@pytest.mark.points(3)
@pytest.mark.hint(STREAM)
def test_streams(lab, draw):
    """Each piece of the answer reaches its reader as soon as the model has written it"""
    question = f"What is {draw.word()}?"
    text = words(draw, 10) + '    \n\n  "é"\n' + words(draw, draw.integer(25, 35))
    script(lab, {"text": text})
    seen = ask(lab, question)
    first = seen["first_text_after"]
    assert first is not None and first < 0.6, (
        f"the model wrote its first token after 0.45 s, and the phone got {summary(seen)}, expected text within 0.6 s"
    )
    lab.hint(UNCHANGED)
    assert seen["text"] == text, f"the phone showed {seen['text']!r}, expected {text!r}"
    shown = 0
    for event in (event for event in seen["events"] if event["event"] == "text" and event["data"]):
        written = 0.4 + 0.05 * (shown // 4 + 1)
        lab.hint(STREAM)
        assert event["at"] < written + 0.15, (
            f"the model wrote {event['data']!r} after {written:.2f} s, and it reached the phone after {event['at']} s, "
            "expected at most 0.15 s later"
        )
        shown += len(event["data"])
    [call] = calls(lab, 1)
    lab.hint("Keep the starter's `model`, `messages` and `max_completion_tokens`.")
    assert question in call.body.text and '"system"' in call.body.text, (
        f"the provider got {call.body.text}, expected the system message and the question {question!r}"
    )
    texts = [words(draw, 20), words(draw, 20)]
    script(lab, *({"text": text} for text in texts))
    both = [one.json() for one in lab.at_once(*[("POST", PHONE, {"text": question})] * 2)]
    lab.hint("Two answers must not wait for each other, or share a variable. Use the asynchronous client.")
    assert sorted(one["text"] for one in both) == sorted(texts) and all(one["seconds"] < 1.8 for one in both), (
        f"two readers asked at once, and got {summary(both[0])} and {summary(both[1])}, expected their own answers in 1.4 s"
    )


@pytest.mark.points(3)
@pytest.mark.hint(
    "Read the provider's stream in the generator itself, inside `async with stream:`, so that it is closed."
)
def test_reader_leaves(lab, draw):
    """When the reader leaves, the bill stops"""
    for leaves, reply in ((draw.integer(10, 20) / 10, {}), (0.2, {}), (1, {"trouble": pause(3, 3)})):
        script(lab, {"text": words(draw, 120), **reply})
        ask(lab, leave_after=leaves)
        lab.sleep(10)
        call = last_billed(lab)
        most = 3 if reply else max(0, round((leaves + 0.2 - 0.4) * 20))
        assert call["outcome"] == "abandoned" and call["output_tokens"] <= most, (
            f"the reader left after {leaves} s, and the provider billed {call['output_tokens']} output tokens, "
            f"expected at most {most}"
        )


@pytest.mark.points(2)
@pytest.mark.hint(KEEP)
def test_history(lab, draw):
    """The history has what each reader was sent, even if they left"""
    for number, leaves in enumerate((25, draw.integer(10, 15) / 10, 0.2), start=1):
        question, text = f"Is {draw.word()} green?", words(draw, 30)
        script(lab, {"text": text})
        seen = ask(lab, question, leave_after=leaves)
        lab.sleep(3)
        what = "the reader stayed to the end" if leaves == 25 else f"the reader left after {leaves} s"
        expect_in_history(lab, number, question, seen, what)
    texts = [words(draw, 10), words(draw, 15)]
    script(lab, *({"text": text} for text in texts))
    questions = [draw.word(), draw.word()]
    both = lab.at_once(*(("POST", PHONE, {"text": question}) for question in questions))
    expected = [{"question": question, "answer": one.json()["text"]} for question, one in zip(questions, both)]
    kept = lab.get(HISTORY).json()[3:]
    lab.hint("Collect each answer in a local variable of its own request.")
    assert len(kept) == 2 and all(one in kept for one in expected), (
        f"two readers asked at once, and the history gained {kept}, expected {expected}"
    )


@pytest.mark.points(2)
@pytest.mark.hint(ONE_ENDING)
def test_done(lab, draw):
    """A finished answer ends with `done`, which says why the model stopped"""
    for tokens, reason in ((draw.integer(5, 15), "stop"), (0, "stop"), (520, "length")):
        text = words(draw, tokens)
        script(lab, {"text": text})
        seen = ask(lab, leave_after=40)
        what = f"the model stopped after {min(tokens, 500)} tokens with the reason {reason}"
        lab.hint(ONE_ENDING)
        expect_ending(seen, "done", what)
        lab.hint("The data of `done` is the model's `finish_reason`. Keep `max_completion_tokens` at 500.")
        data = seen["events"][-1]["data"]
        assert data == reason, f"{what}, and the data of `done` was {data!r}, expected {reason!r}"
        lab.hint(f"{UNCHANGED} Keep `max_completion_tokens` at 500.")
        assert seen["text"] == text[:2000], f"{what}, and the phone showed {seen['text']!r}, expected {text[:2000]!r}"


@pytest.mark.points(4)
@pytest.mark.hint(ONE_ENDING)
def test_failures(lab, draw):
    """Whenever the provider fails, the reader keeps the text so far, and gets one `error`"""
    after = draw.integer(3, 12)
    cases = [
        (f"the provider's connection broke after {after} tokens", {"trouble": {"after": after, "kind": "disconnect"}}),
        (f"the provider sent an error after {after} tokens", {"trouble": {"after": after, "kind": "error"}}),
        (
            f"the provider's stream ended after {after} tokens, with no reason",
            {"trouble": {"after": after, "kind": "end"}},
        ),
        ("the provider returned 503", {"status": 503, "times": 20}),
        ("the provider returned 400", {"status": 400, "times": 20}),
    ]
    for number, (what, reply) in enumerate(cases, start=1):
        question, text, logged = draw.word(), words(draw, 20), len(lab.logs("assistant"))
        script(lab, {"text": text, **reply})
        seen = ask(lab, question)
        broke = seen["connection"] == "broken"
        lab.hint("Catch `APIError`, around both the call and the loop." if broke else ONE_ENDING)
        expect_ending(seen, "error", what)
        sent = text[: 4 * after] if "trouble" in reply else ""
        if len(seen["text"]) > len(sent):
            lab.hint("Do not retry once you have sent text: the model starts again from the beginning.")
        else:
            lab.hint(STREAM)
        assert seen["text"] == sent, f"{what}, and the phone showed {seen['text']!r}, expected {sent!r}"
        lab.hint("Print the exception, and give the reader a message of your own.")
        message = str(seen["events"][-1]["data"])
        assert "eu-7" not in message and "Error code" not in message, (
            f"{what}, and the reader was told {message!r}, expected none of the provider's words"
        )
        if reply.get("status") == 503:
            assert "eu-7" in lab.logs("assistant")[logged:], f"{what}, and the log lacks its message, expected it there"
        expect_in_history(lab, number, question, seen, what)
    script(lab)
    lab.hint("Catch `APIError`, around both the call and the loop.")
    with lab.fault("down", from_="assistant", to=HOST):
        expect_ending(ask(lab), "error", "the provider refused connections")
    script(lab, {"text": words(draw, 5)})
    lab.hint(ONE_ENDING)
    expect_ending(ask(lab), "done", "the provider had recovered")


@pytest.mark.points(3)
def test_silence(lab, draw):
    """Five seconds of silence end an answer, but a slow answer may take as long as it needs"""
    after = draw.integer(2, 10)
    for what, reply, last, hint in (
        (
            f"the provider fell silent after {after} tokens",
            {"trouble": pause(after, 600)},
            0.4 + after / 20,
            "Give the client `timeout=5`.",
        ),
        (
            "the provider never began its response",
            {"wait": 600_000},
            0,
            "Each retry waits again: pass `max_retries=0`.",
        ),
        (
            "the provider returned 429, with Retry-After: 20",
            {"status": 429},
            0,
            "Each retry waits again: pass `max_retries=0`.",
        ),
    ):
        script(lab, {"text": words(draw, 20), **reply, "times": 5})
        seen = ask(lab, leave_after=8)
        lab.hint("Catch `APIError`, around both the call and the loop." if seen["connection"] == "broken" else hint)
        expect_ending(seen, "error", what)
        assert seen["seconds"] < last + 5.5, (
            f"{what}, and the error came after {seen['seconds']} s, expected {last + 5:.1f} s"
        )
    text = words(draw, 120)
    script(lab, {"text": text, "wait": 4700, "trouble": pause(after, 4.7)})
    seen = ask(lab)
    lab.hint("Limit each silence to 5 s, not the whole answer. The client's `timeout` applies to each read.")
    expect_ending(seen, "done", "the answer took 15 s, with two silences of 4.7 s")
    lab.hint(UNCHANGED)
    assert seen["text"] == text, f"the answer was slow, and the phone showed {seen['text']!r}, expected {text!r}"


def words(draw, tokens):
    """Returns so many tokens of four characters."""
    return (f"{draw.word()} {draw.word()}, " * tokens)[: 4 * tokens]


def pause(after, seconds):
    return {"after": after, "kind": "pause", "ms": seconds * 1000}


def script(lab, *replies):
    lab.put(f"{PROVIDER}/replies", json=list(replies)).raise_for_status()


def ask(lab, text="How do I brew sencha?", leave_after=25):
    return lab.post(PHONE, json={"text": text, "leave_after": leave_after}, timeout=60).raise_for_status().json()


def calls(lab, expected):
    made = lab.events("http.request", from_="assistant", to=HOST)
    lab.hint("Call the model once for each question.")
    assert len(made) == expected, f"the assistant called the provider {len(made)} times, expected {expected}"
    return made


def last_billed(lab):
    billed = lab.get(f"{PROVIDER}/bill").json()["calls"]
    assert billed, "the provider has accepted no call, expected one for each question"
    return billed[-1]


def summary(seen):
    first = "no text" if seen["first_text_after"] is None else f"its first text after {seen['first_text_after']} s"
    return f"status {seen['status']} and {first} (after {seen['seconds']} s, the connection was {seen['connection']})"


def expect_ending(seen, name, what):
    others = [event["event"] for event in seen["events"] if event["event"] != "text"]
    assert others == [name] and seen["last_event"] == name and seen["connection"] == "ended", (
        f"{what}, and the phone got {summary(seen)}. Besides text, it got the events {others}, "
        f"expected only `{name}`, at the end"
    )


def expect_in_history(lab, number, question, seen, what):
    history = lab.get(HISTORY).json()
    lab.hint(KEEP)
    assert len(history) == number, f"{what}, and the history had {len(history)} entries, expected {number}"
    # One piece may still have been on its way.
    answer, shown = history[-1]["answer"], seen["text"]
    assert history[-1]["question"] == question and answer.startswith(shown) and len(answer) <= len(shown) + 4, (
        f"{what}, and the history's last entry was {history[-1]}, expected {dict(question=question, answer=shown)}"
    )
