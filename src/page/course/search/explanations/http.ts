import type { Explanation } from './explanation.ts'

/** Messages of FastAPI, Pydantic and httpx. */
export const HTTP: Explanation[] = [
  {
    title: '422 Unprocessable Content',
    phrases: ['422', 'unprocessable', 'detail … type … loc … msg', 'RequestValidationError'],
    isGeneral: true,
    meaning: 'The request does not match the handler’s parameters, so FastAPI rejected it without running the handler.',
    cause:
      'A field is missing or has the wrong type. A parameter of a simple type, such as `int`, is read from the path or query, not the body.',
    fix: 'Read `loc` in the response, which says where FastAPI looked. Declare a body as a Pydantic model, and send it with `json=`.',
  },
  {
    title: '404 Not Found, or 405 Method Not Allowed',
    phrases: ['404', '405', 'detail Not Found', 'Method Not Allowed'],
    isGeneral: true,
    meaning:
      'With 404, no route has this path, or the handler found nothing. With 405, the path has no route for this method.',
    cause:
      'The decorator has a different path or method, the path lacks its leading `/`, or the router was never included.',
    fix: 'Compare the request with the decorator. FastAPI’s own 404 says exactly `{"detail":"Not Found"}`; any other text comes from a handler.',
  },
  {
    title: '500 Internal Server Error',
    phrases: ['Internal Server Error', 'Exception in ASGI application', 'status 500', 'error 500', '500 error'],
    isGeneral: true,
    meaning: 'The service raised an exception that nothing caught. The response hides the details from the caller.',
    cause: 'A bug in the handler, or a failed call to another service or a database.',
    fix: 'Press Debug on the response, or find the traceback in the service’s log and search for its last line.',
  },
  {
    title: 'ResponseValidationError',
    phrases: ['ResponseValidationError', "'loc': ('response'"],
    meaning:
      'What the handler returned does not match its return type or `response_model`, so the caller got status 500.',
    cause:
      'A missing `return` or field, `return HTTPException(…)` in place of `raise`, or a row that expired at `commit()`.',
    fix: 'Read `loc` and `input` in the message. Return the declared model on every path, and call `session.refresh(row)` after a commit.',
  },
  {
    title: 'Invalid args for response field',
    phrases: ['Invalid args for response field', 'valid Pydantic field type'],
    meaning: 'A handler’s parameter or return type is a class that FastAPI cannot convert from or to JSON.',
    cause: 'A session or a client is a parameter without `Depends`, or the return type is a union with `Response`.',
    fix: 'Write `session: Annotated[Session, Depends(get_session)]`. For such a return type, add `response_model=None` to the decorator.',
  },
  {
    title: 'Pydantic’s ValidationError',
    phrases: [
      'ValidationError',
      'validation error for',
      'validation errors for',
      'Field required',
      'Input should be',
      'errors.pydantic.dev',
    ],
    isGeneral: true,
    meaning: 'The data does not match a model. The message names each field, what is wrong with it, and the input.',
    cause: 'A field is missing or has the wrong name or type. In a settings class, an environment variable is not set.',
    fix: 'Correct the data, or give an optional field a default: `note: str | None = None`. Without `= None`, it is still required.',
  },
  {
    title: 'ConnectError, or connection refused',
    phrases: [
      'ConnectError',
      'All connection attempts failed',
      'connection refused',
      'ConnectionRefusedError',
      'Connect call failed',
    ],
    isGeneral: true,
    meaning: 'No connection was made, so the request was never sent. Usually, nothing listens on that host and port.',
    cause:
      'The other service has crashed or is still starting, or the port is wrong. Inside a service, `localhost` is that service itself.',
    fix: 'Read the other service’s log. Use its name and its own port from the Compose file, as in `http://stock:8000`. If a fault is the cause, handle the exception.',
  },
  {
    title: 'Name or service not known',
    phrases: ['Name or service not known', 'failure in name resolution', 'gaierror'],
    meaning: 'The host name in the address could not be resolved.',
    cause: 'The name is misspelt, that service is not running, or the two services share no network.',
    fix: 'Use the service’s name exactly as it is in the Compose file, and check that the service is running.',
  },
  {
    title: 'A call timed out',
    phrases: [
      'ReadTimeout',
      'ConnectTimeout',
      'PoolTimeout',
      'TimeoutException',
      'timed out after',
      'timed out connecting',
      'gave up connecting',
    ],
    meaning:
      'The caller stopped waiting. After a `ReadTimeout`, the other service may still have carried out the request.',
    cause:
      'The other service is slow, or a fault is still active, such as a cut link. `PoolTimeout` means that all the client’s connections were busy.',
    fix: 'Look for a fault on the map, and clear it if you have finished with it. In code, catch `TimeoutException`, and retry only what is safe to repeat.',
  },
  {
    title: 'HTTPStatusError',
    phrases: ['HTTPStatusError', 'Client error … for url', 'Server error … for url'],
    meaning: 'Another service sent an error response, and `raise_for_status()` turned it into an exception.',
    cause: 'A 4xx status means that the service rejected your request; a 5xx status means that it failed.',
    fix: 'Catch the exception, and use `error.response.status_code` to decide what your own caller gets. `except RequestError` does not catch it.',
  },
  {
    title: 'JSONDecodeError',
    phrases: ['JSONDecodeError', 'Expecting value: line', 'Expecting property name'],
    meaning: 'The text is not JSON. At `char 0`, it is empty or does not even begin like JSON.',
    cause: '`.json()` was called on a 204 or on a plain-text error response, or a message was written with `str()`.',
    fix: 'Check the status before you call `.json()`. Write messages with `json.dumps()`, and let a consumer set aside any that it cannot parse.',
  },
]
