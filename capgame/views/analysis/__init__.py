"""Measured statements about a finished run, apart from its account.

- `claims`: what the sentences assert, as data.
- `luck`: how an unexpected win goes on other nights.
"""
