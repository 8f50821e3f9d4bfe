"""Each replica's copy as a picture.

`sight` finds what the player may see of the replicas' records. `pictures` turns that into a `CopyPicture` for each
replica, with `amounts`, `registers` and `locks` for the kinds of data.
"""
