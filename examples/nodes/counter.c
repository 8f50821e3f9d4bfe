// g-counter, pn-counter and unique-ids:  cc -O2 -o counter counter.c
//
// A state-based CRDT. Each node sums its own adds and tells everybody that sum five times a second, with a version, so
// a message may be lost, late or doubled. It finds fields by searching the line, which is enough for these messages.
//
// Mistakes to plant, as an argument:  counts-twice  a read adds the node's own sum to a table that has it already
//                                     same-ids      ids leave out the node's name
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

enum { NODES_MAX = 256, NAME = 32, GOSSIP_MS = 200 };

static struct { char name[NAME]; long sum, version; } table[NODES_MAX];
static int nodes, me;
static long ids;
static const char *mistake = "";

static const char *field(const char *line, const char *name) {
    char key[NAME];
    snprintf(key, sizeof key, "\"%s\":", name);
    const char *found = strstr(line, key);
    return found ? found + strlen(key) : "";
}

static int place_of(const char *name) {
    int place = 0;
    while (place < nodes - 1 && strcmp(table[place].name, name)) place++;
    return place;
}

static void init(const char *line) {
    char name[NAME] = "";
    const char *rest = field(line, "node_ids");
    for (int used; nodes < NODES_MAX && sscanf(rest, "%*1[[,]\"%31[^\"]\"%n", table[nodes].name, &used) == 1; nodes++)
        rest += used;
    sscanf(field(line, "node_id"), "\"%31[^\"]", name);
    me = place_of(name);
}

static void handle(const char *line) {
    char src[NAME] = "", type[NAME] = "", more[3 * NAME] = "";
    sscanf(field(line, "src"), "\"%31[^\"]", src);
    sscanf(field(line, "type"), "\"%31[^\"]", type);
    if (!strcmp(type, "sum")) {
        long version = atol(field(line, "version"));
        int from = place_of(src);
        if (version > table[from].version) table[from].version = version, table[from].sum = atol(field(line, "sum"));
        return;
    }
    if (!strcmp(type, "init")) {
        init(line);
    } else if (!strcmp(type, "add")) {
        table[me].sum += atol(field(line, "delta"));
        table[me].version++;
    } else if (!strcmp(type, "read")) {
        long value = strcmp(mistake, "counts-twice") ? 0 : table[me].sum;
        for (int place = 0; place < nodes; place++) value += table[place].sum;
        snprintf(more, sizeof more, ",\"value\":%ld", value);
    } else if (!strcmp(type, "generate")) {
        snprintf(more, sizeof more, ",\"id\":\"%s-%ld\"", strcmp(mistake, "same-ids") ? table[me].name : "id", ids++);
    }
    printf("{\"src\":\"%s\",\"dest\":\"%s\",\"body\":{\"type\":\"%s_ok\",\"in_reply_to\":%ld%s}}\n", table[me].name, src,
           type, atol(field(line, "msg_id")), more);
}

static void gossip(void) {
    for (int place = 0; place < nodes; place++)
        if (place != me && table[me].version)
            printf("{\"src\":\"%s\",\"dest\":\"%s\",\"body\":{\"type\":\"sum\",\"sum\":%ld,\"version\":%ld}}\n",
                   table[me].name, table[place].name, table[me].sum, table[me].version);
}

static long now_ms(void) {
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

int main(int count, char **arguments) {
    static char input[1 << 16];
    size_t held = 0;
    if (count > 1) mistake = arguments[1];
    for (long due = 0;; fflush(stdout)) {
        long wait = due - now_ms();
        if (wait <= 0) {
            gossip();
            due = now_ms() + GOSSIP_MS;
        } else if (poll(&(struct pollfd){.fd = 0, .events = POLLIN}, 1, wait) > 0) {
            ssize_t got = read(0, input + held, sizeof input - held);
            if (got <= 0) return 0;
            held += got;
            for (char *end; (end = memchr(input, '\n', held)); memmove(input, end + 1, held)) {
                *end = 0;
                handle(input);
                held -= end + 1 - input;
            }
        }
    }
}
