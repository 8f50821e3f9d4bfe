"""A bot for each level of the last act. They read only the screen: chips, rates, pages and the headline."""

import re


def number_on(seen, node):
    """Return the seats or dollars that a replica's chip shows; 0 for "sold out"."""
    digits = re.search(r"\d[\d,]*", seen.nodes[node].data.text)
    return int(digits[0].replace(",", "")) if digits else 0


def count_in_headline(seen, pattern):
    found = re.search(rf"(\d+) {pattern}", seen.headline)
    return int(found[1]) if found else 0


def thaw_all(desk, seen):
    desk.move(*(f"thaw {name}" for name, node in seen.nodes.items() if "frozen" in node.flags))


class LeaveRoomForTheReplay:
    """Two Box Offices: stop the door when its sales would fill the seats that the web is going to leave."""

    def tick(self, desk):
        seen = desk.observe()
        if seen.now <= 4:
            self.left_at_cut = number_on(seen, "n1")
        elif seen.cuts and seen.attention == 4:
            desk.move("promote n2")
        elif seen.cuts and seen.attention == 2:
            room = number_on(seen, "n2") - 7 * (39.5 - seen.now)
            if self.left_at_cut - number_on(seen, "n1") > room - 30:
                desk.move("freeze n1")
        elif "not on the primary" in seen.headline:
            desk.move("reconcile all replay")
            thaw_all(desk, seen)


class AddUpTheBalances:
    """Cash in Hand: stop both sides just before they have paid out the fund between them."""

    def tick(self, desk):
        seen = desk.observe()
        if seen.now <= 4:
            self.fund = number_on(seen, "n1")
        elif seen.cuts and seen.attention == 5:
            desk.move("promote n2")
        elif seen.cuts and seen.attention == 3:
            if number_on(seen, "n1") + number_on(seen, "n2") - self.fund < 1800:
                desk.move("freeze n1", "freeze n2")
        elif "not on the primary" in seen.headline:
            desk.move("reconcile all replay")
            thaw_all(desk, seen)


class RefundWhatWillNotCancel:
    """Volunteers Wanted: use about half of each budget, and leave the rest of the overbooking to cancellations."""

    def tick(self, desk):
        seen = desk.observe()
        if seen.cuts and seen.now >= 22 and seen.attention == 2:
            desk.move("freeze n1")
        elif not seen.cuts and len(seen.pages) == 1:
            thaw_all(desk, seen)
        elif len(seen.pages) == 2 and (excess := count_in_headline(seen, "more ticket")) > 55:
            desk.move(f"refund {excess - 55}")


class FollowTheCrowd:
    """Closing Night: help only a busy gate, and at the end refund what a replay leaves waiting."""

    def __init__(self):
        self.answered = set()
        self.has_replayed = False

    def tick(self, desk):
        seen = desk.observe()
        stops = [at for at in (5, 27, 49) if at <= seen.now]  # the first page, and just before each announced cut
        if stops and stops[-1] not in self.answered:
            self.answered.add(stops[-1])
            self.respond(desk, seen)
        elif seen.now > 68 and seen.ledger.waiting and not self.has_replayed:
            self.has_replayed = True
            desk.move("reconcile all replay")
        elif seen.now >= 72 and seen.ledger.waiting:
            desk.move(f"refund {seen.ledger.waiting}")

    def respond(self, desk, seen):
        busy = max(seen.groups, key=lambda name: seen.groups[name].ok + seen.groups[name].not_answered)
        if len(self.answered) == 1 and busy == "south":
            desk.move("promote n2")
        elif len(self.answered) == 2:
            desk.move(f"route {busy} {seen.leader}")
        elif len(self.answered) == 3:
            desk.move(*["route south home"] * seen.groups["south"].routed, "promote n3")


POLICIES = {
    "two-box-offices": ("primary-backup", LeaveRoomForTheReplay),
    "cash-in-hand": ("primary-backup", AddUpTheBalances),
    "volunteers-wanted": ("crdt", RefundWhatWillNotCancel),
    "closing-night": ("primary-backup", FollowTheCrowd),
}
