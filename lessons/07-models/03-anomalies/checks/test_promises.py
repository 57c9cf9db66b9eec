"""What must hold in every check, and the traffic that tries to break it."""

import json

import pytest
from test_alarms import LEARN, RESET, report

STUCK = 6


@pytest.mark.promise(within=10, except_in=["test_jumps", "test_false_alarms", "test_memory"])
@pytest.mark.hint(f"{LEARN} {RESET}")
def alarms_follow_the_readings(history, lab):
    """Clear jumps and stuck sensors raise alarms, and first readings, small jumps and short runs do not"""
    sensors = {}
    for message in history.messages("kafka", "temperatures"):
        reading = json.loads(message.body.text)
        sensors.setdefault(reading["sensor"], []).append(reading)
    found, total = report(lab), sum(map(len, sensors.values()))
    assert found["seen"] == total, f"watch handled {found['seen']} readings, expected {total}"
    alarms = {(alarm["sensor"], alarm["minute"]) for alarm in found["alarms"]}
    for name, readings in sensors.items():
        values = [reading["celsius"] for reading in readings]
        for number, expected in enumerate(expected_alarms(values)):
            assert expected in (None, (name, readings[number]["minute"]) in alarms), (
                f"a sensor reported {values[max(0, number - STUCK) : number + 1]} °C. The last of these raised "
                f"{'no alarm, expected one' if expected else 'an alarm, expected none'}"
            )


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""
    spell = STUCK + max(40, traffic.find_limit("watch/detector.py", most=300))

    def stick(lab):
        publish(lab, "stuck", [0.5, *[0] * spell, *[1.5] * STUCK])
        return []

    traffic.setup(stick)
    traffic.route(new_sensor)
    traffic.run(rounds=25)


def new_sensor(turn):
    """a new sensor's series of readings"""
    name = f"sensor-{len(turn.given)}"
    turn.given.append(name)
    # These reach 0 °C, and cross it to the same value with the other sign.
    values = [turn.choice([0, 0.25, -0.25, 0.5, -0.5, 2, -2, -40, 85])]
    for jump in [0.5] * turn.integer(0, 3) + [turn.choice([0.01, 1.5, 4, 4, 100]), 0.5, 0]:
        values += values[-1:] * turn.choice([0, 0, 1, 4, 5, 6])
        values.append(round(values[-1] + (jump if values[-1] < 0 else -jump), 2))
    publish(turn.lab, name, values)


def publish(lab, name, values):
    for number, celsius in enumerate(values):
        reading = {"sensor": name, "minute": 10 * number, "celsius": celsius}
        lab.publish("kafka", "temperatures", json=reading, key=name)
    # The broker accepts the messages only once time passes.
    lab.sleep(1)


def expected_alarms(values):
    """Yields None where either is right. Any average lies between the smallest and the largest jump so far."""
    last, same, smallest, largest = values[0], 0, 0.5, 0.5
    for celsius in values:
        jump, last = abs(celsius - last), celsius
        same = 1 if jump else same + 1
        if jump:
            yield True if jump >= 8 * largest else False if jump <= 3 * smallest else None
            smallest, largest = min(smallest, jump), max(largest, jump)
        else:
            yield same >= STUCK
