"""How good the alarms are: for scripted sensors, and for a simulated week of three sensors."""

import pytest
from measurements import A_DAY, measurements
from scripted import Reading, Sensor

DAYS = 7
MOST_FALSE = 5
# The return to normal is a jump too, so an alarm within this many minutes of an anomaly is not false.
AFTERWARDS = 30
LEARN = (
    "Learn each sensor's usual jump with `usual += 0.03 * (jump - usual)`, and store the result in `state`, not in a "
    "global variable. A jump of more than 5 times that is an anomaly."
)
START = "A new sensor starts with a usual jump of 0.5 °C, and the detector works from its second reading on."
ADAPT = "Keep updating the average with a weight of about 0.03, so that old jumps are forgotten within a day."
RESET = "Count only readings that are equal in a row. Reset the count as soon as the value changes."
KEEP = "A stuck spell leaves the usual jump as it was. Do not reset it."
SMALL_STATE = "Store a summary of the past, not the past itself. An EWMA can be updated without the old values."
FIVE = range(2, 6)


@pytest.mark.points(4)
@pytest.mark.hint(LEARN)
def test_jumps(lab, draw):
    """Sudden jumps raise an alarm, upwards or downwards, at any temperature"""
    downwards = "A drop is a jump too. Measure its size with `abs`."
    quiet = Sensor("quiet", 15, 0.15).learn(A_DAY).jump(8, True, hint=LEARN).learn(60).jump(-8, True, hint=downwards)
    quiet.learn(12).jump(15, True, ", two hours after another anomaly", f"One anomaly must not hide the next. {ADAPT}")
    noisy = Sensor("noisy", 16, 1.0).learn(A_DAY).jump(8, True, hint=LEARN).learn(60).jump(-8, True, hint=downwards)
    repaired = Sensor("repaired", 17, 0.6).learn(A_DAY).learn(A_DAY, usual=0.2)
    repaired.jump(8, True, ", a day after it became less noisy", ADAPT)
    new = Sensor("new", 18, 0.5).jump(1).jump(-1).jump(1).jump(8, True, ", soon after it was installed", START)
    limits = f"Only jumps matter, so remove any fixed limits. If there are none, your threshold is too low. {START}"
    cold, hot = Sensor("cold", degrees(draw, -20, -4), 0.5), Sensor("hot", degrees(draw, 35, 60), 0.5)
    for sensor in (cold, hot):
        sensor.ordinary(18, "", limits)
    cold.jump(-8, True, ", far below 0 °C", limits)
    hot.jump(8, True, ", in a hot room", limits)
    scale = f"The threshold depends only on the usual jump. Do not round that, or give it limits of its own. {LEARN}"
    precise = Sensor("precise", 12, 0.03).learn(2 * A_DAY).jump(10, True, hint=scale)
    sudden = Sensor("sudden", 18, 0.5).jump(8, True, ", in its second reading", START)
    each = "Judge every jump, including the one after an anomaly or a stuck spell."
    spike = Sensor("spike", 18, 0.5).learn(9).jump(12, True, hint=LEARN)
    spike.jump(-20, True, ", straight after an anomaly", each)
    precise.learn(27).hold(8, {}, {}).jump(15, True, ", straight after being stuck", f"{each} {KEEP}")
    precise.learn(27).usual = 0.01
    for sign in (1, -1) * (A_DAY // 2):
        precise.jump(sign)
    precise.jump(9, True, ", a day after it became even quieter", scale)
    zero = Sensor("zero", 0.5, 0.5).jump(1).jump(-1).jump(-1)
    zero.jump(8, True, hint="0.0 is a valid reading, but it is falsy. Test with `is None`, or use `state.get`.")
    other = drawn_sensor(draw)
    other.jump(draw.choice((1, -1)) * draw.integer(9, 20), True, hint=LEARN)
    play(lab, quiet, noisy, repaired, new, cold, hot, zero, precise, sudden, spike, other)

    lab.hint(LEARN)
    alarms, week = watch_a_week(lab)
    known = [episode for episode in episodes_in(week) if episode[0].anomaly != "stuck"]
    missed = [episode[0] for episode in known if not any((one.sensor, one.minute) in alarms for one in episode)]
    most = len(known) // 10
    assert len(missed) <= most, (
        f"a simulated week had {len(known)} spikes and open doors, and {len(missed)} of them raised no alarm, "
        f"expected at most {most}. The first: {around(week, missed[0])}"
    )


@pytest.mark.points(3)
@pytest.mark.hint("Count in `state` how many readings in a row have been equal.")
def test_stuck(lab, draw):
    """A stuck sensor raises an alarm from the sixth equal reading until its value changes"""
    hints = {
        True: "Count the equal readings in a row, including the first. Raise an alarm whenever the count is 6 or more.",
        False: f"Up to five equal readings can be chance. {RESET}",
    }
    stuck = {FIVE: False, range(6, 999): True}
    twice = Sensor("twice", degrees(draw, 10, 25), 0.5).learn(18)
    for total in (draw.integer(20, 40), draw.integer(6, 10)):
        twice.hold(total, stuck, hints).jump(0.2, False, ", after being stuck", RESET).learn(18)
    frozen = Sensor("frozen", 0.5, 0.5).jump(-1).hold(8, {range(6, 999): True}, hints)
    broken = Sensor("broken", degrees(draw, 10, 25), 0.5).hold(8, {range(2, 5): False, range(6, 999): True}, hints)
    # An anomaly ends a run of equal readings, and is the first of the next.
    moved = Sensor("moved", -3.7, 0.5).learn(9).hold(4, {FIVE: False}, hints).jump(12).hold(8, stuck, hints)
    moved.jump(-15).hold(8, stuck, hints).change(0.01, False, "a change of 0.01 °C, after being stuck", RESET)
    moved.hold(7, stuck, hints)
    dead = Sensor("dead", 18.25, 0.5).hold(A_DAY + 10, stuck, hints)
    play(lab, twice, frozen, broken, moved, dead)


@pytest.mark.points(4)
@pytest.mark.hint(LEARN)
def test_false_alarms(lab, draw):
    """Ordinary readings raise hardly any false alarms"""
    first = 'The first reading has nothing to be compared with. `state.get("last", celsius)` makes its jump 0.'
    new = Sensor("new", 18, 0.5)
    new.readings = [Reading(18, False, "its very first reading", first)]
    new.ordinary(18, ", soon after it was installed", START)
    noisy = Sensor("noisy", 16, 1.0).learn(A_DAY).ordinary(18, "", LEARN).jump(3, False, hint=LEARN)
    for sign in (1, -1) * 3:
        noisy.jump(0.2 * sign)
    noisy.jump(-2.5, False, ", after one calm hour", f"The average follows the latest jumps too closely. {ADAPT}")
    ageing = Sensor("ageing", 17, 0.2).learn(A_DAY).learn(A_DAY, usual=0.6)
    ageing.jump(3, False, ", a day after it became noisier", ADAPT)
    moved = Sensor("moved", 14, 0.5).learn(36).jump(12)
    moved.ordinary(18, ", after an anomaly", "Store every reading as the last one, even if it was an anomaly.")
    steady = Sensor("steady", 19, 0.5).learn(36)
    for _ in range(3):
        steady.hold(5, {FIVE: False}, {False: f"Up to five equal readings can be chance. {RESET}"}).learn(9)
    exact = "A sensor is stuck only if its readings are exactly equal, one after the other."
    for change in (0.4, -0.4) * 6 + (0.01,) * 7:
        steady.change(change, False, f"a change of {abs(change)} °C", exact)
    revived = Sensor("revived", 18, 0.5).learn(36).hold(100, {}, {})
    zeros = "Do not learn from jumps of 0, or every jump looks huge once the sensor works again."
    revived.ordinary(18, ", after being stuck for 16 hours", f"{zeros} {RESET}")
    coarse = Sensor("coarse", 18, 0.5)
    for _ in range(18):
        coarse.learn(1).hold(5, {}, {})
    coarse.jump(3, False, ", after many short runs of equal readings", zeros)
    early = Sensor("early", 18, 0.5).jump(3, False, ", in its second reading", START)
    wild = Sensor("wild", 20, 1.0).learn(36).learn(A_DAY, usual=2.5)
    wild.jump(3, False, hint=f"The threshold depends only on the usual jump, and has no upper limit. {LEARN}")
    wild.hold(8, {}, {}).jump(-3, False, ", after being stuck", KEEP)
    other = drawn_sensor(draw).ordinary(9, "", LEARN)
    other.jump(draw.choice((1, -1)) * draw.integer(20, 28) / 10, False, hint=LEARN)
    play(lab, new, noisy, ageing, moved, steady, revived, coarse, early, wild, other)

    lab.hint(f"{LEARN} {ADAPT}")
    alarms, week = watch_a_week(lab)
    excused = {
        (one.sensor, one.minute + later) for one in week if one.anomaly for later in range(0, AFTERWARDS + 1, 10)
    }
    unexcused = alarms - excused
    false = [one for one in week if one.minute >= 1440 and (one.sensor, one.minute) in unexcused]
    assert len(false) <= MOST_FALSE, (
        f"a simulated week had {len(false)} false alarms after its first day, expected at most {MOST_FALSE}. "
        f"The first: {around(week, false[0])}"
    )


@pytest.mark.points(2)
@pytest.mark.hint(SMALL_STATE)
def test_memory(lab):
    """The detector's state stays small, however long it runs"""
    busy = Sensor("busy", 18, 0.2)
    for _ in range(50):
        busy.learn(10).jump(20).jump(-20)
    dead = Sensor("dead", 18.25, 0.2).hold(A_DAY, {}, {})
    publish(lab, [busy, dead])


def degrees(draw, low, high):
    return draw.integer(100 * low, 100 * high) / 100


def drawn_sensor(draw):
    """Returns a sensor with a drawn temperature and noise, after a day of ordinary readings."""
    return Sensor("other", degrees(draw, 15, 22), draw.integer(15, 100) / 100).learn(A_DAY)


def play(lab, *sensors):
    """Publishes the sensors' readings, and compares the alarms with their scripts."""
    alarms = publish(lab, sensors)
    for sensor in sensors:
        for number, reading in enumerate(sensor.readings):
            is_right = reading.alarm in (None, (sensor.name, 10 * number) in alarms)
            if not is_right:
                lab.hint(reading.hint)
                latest = ", ".join(f"{one.celsius:g}" for one in sensor.readings[max(0, number - 6) : number + 1])
                got, expected = ("no alarm", "one") if reading.alarm else ("an alarm", "none")
                raise AssertionError(
                    f"a sensor reported {latest} °C. The last of these ({reading.what}) raised {got}, "
                    f"expected {expected}"
                )


def publish(lab, sensors):
    """Publishes the sensors' readings side by side. Returns the sensor and the minute of each alarm."""
    for number in range(max(len(sensor.readings) for sensor in sensors)):
        for sensor in sensors:
            if number < len(sensor.readings):
                message = {"sensor": sensor.name, "minute": 10 * number, "celsius": sensor.readings[number].celsius}
                lab.publish("kafka", "temperatures", json=message, key=sensor.name)
    return alarms_after(lab, sum(len(sensor.readings) for sensor in sensors))


def watch_a_week(lab):
    """Returns the sensor and the minute of each alarm, and the week's readings."""
    # Not drawn: the limits are statistical, so a correct detector is not sure to meet them in every week.
    before = report(lab)["seen"]
    sent = lab.post(f"http://sensors:8001/measurements?seed={lab.seed}&days={DAYS}", timeout=120).json()["sent"]
    return alarms_after(lab, before + sent), list(measurements(lab.seed, DAYS))


def alarms_after(lab, total):
    lab.wait(lambda: report(lab)["seen"] == total or "Traceback" in lab.logs("watch"), within=60, every=1)
    found, logs = report(lab), lab.logs("watch").strip()
    if "the state is too large" in logs:
        lab.hint(SMALL_STATE)
    elif found["seen"] != total:
        lab.hint(
            "watch stops if `is_anomaly` raises an exception, and its logs show the line. A new sensor's `state` is "
            "empty, so read it with `state.get`. Store only values that JSON can hold."
        )
    error = f" with {logs.splitlines()[-1]}" if "Traceback" in logs else ""
    assert found["seen"] == total, f"watch stopped{error} after {found['seen']} readings, expected it to handle {total}"
    return {(alarm["sensor"], alarm["minute"]) for alarm in found["alarms"]}


def report(lab):
    return lab.get("http://watch:8002/alarms").json()


def episodes_in(week):
    """Groups each sensor's consecutive anomalous readings."""
    episodes, current = [], {}
    for one in week:
        if not one.anomaly:
            current.pop(one.sensor, None)
        elif one.sensor in current:
            current[one.sensor].append(one)
        else:
            current[one.sensor] = [one]
            episodes.append(current[one.sensor])
    return episodes


def around(week, reading):
    """Describes a reading, in brackets among its neighbours."""
    near = [one for one in week if one.sensor == reading.sensor and -40 <= one.minute - reading.minute <= 20]
    values = ", ".join(f"[{one.celsius:g}]" if one == reading else f"{one.celsius:g}" for one in near)
    day, minute = divmod(reading.minute, 1440)
    return f"{reading.sensor} on day {day + 1} at {minute // 60:02}:{minute % 60:02}, with {values} °C"
