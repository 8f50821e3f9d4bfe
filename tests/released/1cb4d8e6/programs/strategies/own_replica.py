from capgame.strategies.primary_backup import PrimaryBackup


class MyPb(PrimaryBackup):
    def __init__(self, *args):
        super().__init__(*args)
        self.replica = self.name != "n1"
