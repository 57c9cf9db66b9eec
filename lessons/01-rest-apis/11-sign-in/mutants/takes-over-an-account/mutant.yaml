# Signing up with a name that is taken replaces its password.
fails: [test_sign_up]
hint: "leave that account as it is"
