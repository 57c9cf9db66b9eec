"""Serves and calls made-up peers with the sandbox's h11 and with the published one, and compares what both say at every step."""

import random
import sys

import h11 as quick

for name in [name for name in sys.modules if name.split('.')[0] == 'h11']:
    del sys.modules[name]
import h11 as published  # noqa: E402

assert quick._headers.normalize_and_validate.__module__ != published._headers.normalize_and_validate.__module__

random.seed(1)
START = ['GET / HTTP/1.1', 'POST /a?b HTTP/1.1', 'HEAD / HTTP/1.0', 'GET / HTTP/1.1']
RARE_START = ['CONNECT a:1 HTTP/1.1', 'GET /a b HTTP/1.1', '', '\x16\x03', 'HTTP/1.1 200 OK']
HEADERS = ['Connection: close', 'connection: Keep-Alive', 'Content-Length: 3', 'Accept: */*', 'X-A: \xff', 'Cookie: a=b', ' folded']
RARE_HEADERS = [
    'connection: Upgrade', 'Upgrade: websocket', 'host: b', 'content-length: 3, 3', 'Content-Length: x', 'Transfer-Encoding: chunked',
    'transfer-encoding: gzip', 'Expect: 100-continue', 'bad header', 'X: a\x00b', ': x', '',
]
STATUS = ['HTTP/1.1 200 OK'] * 4 + ['HTTP/1.1 404 Not Found', 'HTTP/1.1 204', 'HTTP/1.1 304 ', 'HTTP/1.0 200 OK']
RARE_STATUS = ['HTTP/1.1 100 Continue', 'HTTP/1.1 101 Switching Protocols', 'HTTP/1.1 099 Low', 'HTTP/1.1 2000 OK', 'GET / HTTP/1.1', '']
REQUEST = [(b'Accept', b'*/*'), ('Connection', 'keep-alive'), (b'connection', b'close'), (b'Content-Length', b'3')]
RARE_REQUEST = [('Expect', '100-continue'), ('Upgrade', 'websocket'), ('host', 'b'), [b'as', b'list']]
BODIES = ['', 'abc', '3\r\nabc\r\n0\r\n\r\n', '3\r\nabc\r\n0\r\nX: y\r\n\r\n']
ANSWER = [(b'content-length', b'3'), ('Content-Type', 'text/plain'), (b'connection', b'close')]
RARE_ANSWER = [(b'transfer-encoding', b'chunked'), ('X', '\xe4'), ('bad name', 'x'), ('a', 'b\n'), (bytearray(b'x'), b'y'), ('n', 3), ('content-length', '4')]


def some(usual, rare, most):
    return [random.choice(rare if random.random() < 0.05 else usual) for _ in range(random.randint(0, most))]


def message(start=START, rare_start=RARE_START):
    eol = random.choice(['\r\n'] * 9 + ['\n'])
    lines = [random.choice(rare_start if random.random() < 0.05 else start)] + ['Host: web'] * (random.random() < 0.95) + some(HEADERS, RARE_HEADERS, 4)
    head = eol.join([*lines, '', ''])
    return (head + ('abc' if 'Content-Length: 3' in head else random.choice(BODIES) if random.random() < 0.1 else '')).encode('latin-1')


def exchanges():
    """What a server does with a connection, in order: the name of a step, and what it is given."""
    for _ in range(3):
        sent = message()
        cut = random.choice([len(sent), len(sent), random.randint(0, len(sent))])
        yield from [('receive', sent[:cut]), ('next', None), ('receive', sent[cut:] or b' '[:random.random() < 0.02])][:2 if cut == len(sent) else 3]
        yield from [('next', None)] * random.choice([1, 2, 2, 3])
        if random.random() < 0.05:
            yield 'inform', random.choice([100, 101])
        yield 'answer', (random.choice([200, 200, 200, 204, 304, 404, 99]), some(ANSWER, RARE_ANSWER, 3))
        yield from [('data', b'abc')] * random.choice([0, 1, 1, 1, 1, 2])
        yield 'end', random.choice([[], [], [], [], [('a', 'b')]])
        yield random.choice(['cycle', 'cycle', 'cycle', 'close']), None


def calls():
    """The same for a client."""
    for _ in range(3):
        headers = some(REQUEST, RARE_REQUEST + RARE_ANSWER, 3) + [(b'Host', b'web')] * (random.random() < 0.95)
        yield 'ask', (random.choice(['GET'] * 6 + ['POST', 'HEAD', 'CONNECT']), headers)
        yield from [('data', b'abc')] * ((b'Content-Length', b'3') in headers or random.random() < 0.05)
        yield from [('end', [])] * (random.random() < 0.95)
        sent = message(STATUS, RARE_STATUS)
        cut = random.choice([len(sent), len(sent), random.randint(1, len(sent))])
        yield from [('receive', sent[:cut]), ('next', None)] + [('receive', sent[cut:])] * (cut < len(sent) or random.random() < 0.1)
        yield from [('next', None)] * random.choice([1, 2, 2, 3])
        yield random.choice(['cycle', 'cycle', 'cycle', 'close']), None


def told(work):
    try:
        found = work()
    except Exception as error:
        return type(error).__name__, str(error), getattr(error, 'error_status_hint', None)
    return repr(found), getattr(found, 'headers', None) and found.headers.raw_items()


def play(h11, role, steps):
    connection = h11.Connection(getattr(h11, role), 300)
    do = {
        'receive': connection.receive_data, 'next': lambda _: connection.next_event(), 'cycle': lambda _: connection.start_next_cycle(),
        'ask': lambda given: connection.send(h11.Request(method=given[0], target='/', headers=given[1])),
        'inform': lambda status: connection.send(h11.InformationalResponse(status_code=status, headers=[])),
        'answer': lambda given: connection.send(h11.Response(status_code=given[0], headers=given[1], reason=b'OK')),
        'data': lambda data: connection.send(h11.Data(data=data)), 'end': lambda headers: connection.send(h11.EndOfMessage(headers=headers)),
        'close': lambda _: connection.send(h11.ConnectionClosed()),
    }
    for name, given in steps:
        result = told(lambda: do[name](given))  # noqa: B023
        yield name, result, repr(connection.states), connection.client_is_waiting_for_100_continue, connection.their_http_version, connection.trailing_data


whole = 0
for role, script in [('SERVER', exchanges), ('CLIENT', calls)] * int(sys.argv[1]):
    steps = list(script())
    ours, theirs = list(play(quick, role, steps)), list(play(published, role, steps))
    if ours != theirs:
        print('different', steps, next(pair for pair in zip(ours, theirs, strict=True) if pair[0] != pair[1]))
        break
    whole += sum(name == 'end' and len(found) == 2 for name, found, *_ in ours)
else:
    print('the same,', 'with many whole answers' if whole > int(sys.argv[1]) / 2 else f'but with only {whole} whole answers')
