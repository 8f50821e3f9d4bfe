"""The briefing shown before a shift: choosing an offer and setting knobs."""
