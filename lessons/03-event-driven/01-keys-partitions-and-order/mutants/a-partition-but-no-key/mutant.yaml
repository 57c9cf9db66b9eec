# Works out a stable partition by itself, and gives the events no key.
fails: [test_after_a_restart]
hint: let the client choose the partition
