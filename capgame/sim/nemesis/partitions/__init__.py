"""The cut language, which names the links that a fault affects.

`parser` turns text into the tree that `syntax` defines, and `validation` checks it against a `topology`. When the fault
starts, `resolution` turns the tree into directed links, and `shapes` classifies it for the map.
"""
