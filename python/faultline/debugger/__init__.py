"""What the debugger needs inside a process. Nothing here is imported until somebody debugs."""
