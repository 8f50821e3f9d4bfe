"""The policies that come with capgame; each is a file that one may copy and change."""
