"""What the observer and the debugger share: following a program and reading its values, without changing what it does."""
