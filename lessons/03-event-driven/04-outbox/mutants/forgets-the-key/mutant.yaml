# The relay publishes the events without their key.
fails: [test_tells_once]
hint: let the relay pass it on
