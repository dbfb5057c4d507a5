import type { Moment, Telling } from '../../questions/question.ts';

/**
 * What each sentence says of a moment, worked out from the plain view and from what happened: with nothing that the
 * questions themselves are told by.
 */

type Found = RegExpMatchArray;
type Check = (moment: Moment, found: Found) => boolean;

const NUMBERS = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];
const count = (word = ''): number =>
  /^\d/.test(word) ? Number(word.replace(/,/g, '')) : NUMBERS.indexOf(word.toLowerCase());

/** Its own name of whoever is called by the part that it plays. */
const named = (who = ''): string => (who === 'The writer' ? 'W' : who);

const machine = ({ view }: Moment, id = '') =>
  [...view.hosts, ...view.instances].find((each) => each.id === (id === 'writer' ? 'W' : id));
const dead = (moment: Moment, id?: string): boolean =>
  ['down', 'lost'].includes(machine(moment, id)?.state ?? '');
const starts = (moment: Moment, id?: string): boolean =>
  ['restarting', 'recovering', 'attaching'].includes(machine(moment, id)?.state ?? '');
const alive = (moment: Moment, id?: string): boolean => {
  const found = machine(moment, id);
  return found !== undefined && ['up', 'open'].includes(found.state) && !found.isolated;
};

/** The six copies that count; one that is to take a place over does not yet. */
const six = ({ group }: Moment) =>
  group.places.flatMap(({ segment }) => group.segments.filter(({ id }) => id === segment));
const living = (moment: Moment): number =>
  six(moment).filter(({ host }) => alive(moment, host)).length;

const writers = ({ view }: Moment) =>
  view.instances.filter(
    ({ role, state, isolated }) => role === 'writer' && state === 'open' && !isolated,
  );
const writes = (moment: Moment, id: string): boolean =>
  writers(moment).some((each) => each.id === id);

const notes = ({ back }: Moment) => [...back()].flatMap((happening) => happening.notes);
const last = (moment: Moment, type: string) => notes(moment).find((note) => note.type === type);
const sentFor = (moment: Moment) =>
  notes(moment).filter(
    (note) => note.type === 'batch-sent' && note.last >= (moment.write?.records[0] ?? Infinity),
  );

/** Somebody waits for an answer. */
const waits = ({ view }: Moment): boolean =>
  view.clients.some(({ waitingSinceUs }) => waitingSinceUs !== null);

/** Every change that a client heard is committed is still in the log. */
const keepsAll = (moment: Moment): boolean => {
  const { vdl, ranges } = moment.view.volume;
  return notes(moment).every(
    (note) =>
      note.type !== 'commit-returned' ||
      (note.lsn <= vdl && !ranges.some(({ above, upTo }) => note.lsn > above && note.lsn <= upTo)),
  );
};

const hostOf = ({ view }: Moment, segment: string) =>
  view.groups.flatMap(({ segments }) => segments).find(({ id }) => id === segment)?.host;

/** Whether a machine has answered with a page, and had to put changes on it, or none. */
const hasMade = (moment: Moment, id = '', isBuilt: boolean): boolean =>
  notes(moment).some(
    (note) =>
      note.type === 'page-base' &&
      hostOf(moment, note.segment) === id &&
      note.records.length > 0 === isBuilt,
  );

/** Copies that hear an instance, and that it hears. */
const reachedBy = (moment: Moment, id: string): number =>
  six(moment).filter(({ host }) => {
    const cut = [
      ...(machine(moment, id)?.cutFrom ?? []),
      ...(machine(moment, host)?.cutFrom ?? []),
    ];
    return alive(moment, host) && !cut.includes(id) && !cut.includes(host);
  }).length;

const replacements = ({ group }: Moment) =>
  group.places.flatMap(({ replacement, segment }) =>
    replacement ? [{ ...replacement, old: segment.replace(/.*@/, '') }] : [],
  );
const zoneOff = (moment: Moment, az?: string): boolean =>
  moment.view.hosts.every((host) => host.az !== az || dead(moment, host.id));
const canWrite = (moment: Moment): boolean => writers(moment).length === 1 && living(moment) >= 4;

/** Sentences that ask or propose something and claim nothing. */
const ASKS = [
  /^Type a word/,
  /^You ask the writer/,
  /^Two databases save the same row/,
  /^Both save the row/,
  // How many changes: held by the test of that question.
  /^An old page, and \w+ changes? that came later/,
];

const FACTS: readonly (readonly [RegExp, Check])[] = [
  [/^(\w+) of 6 copies are left\.$/, (m, [, n]) => living(m) === count(n)],
  [/^You change one row\. Six machines must know\.$/, (m) => living(m) === 6],
  [/^The writer changes the page in its memory\.$/, (m) => sentFor(m).length === 0],
  [/^The writer sends the change, never the page\.$/, (m) => sentFor(m).length > 0],
  [
    /^(\w+) has it on disk, and answers\.$/,
    (m, [, id]) => six(m).some(({ host, scl }) => host === id && scl >= (m.write?.commit ?? 0)),
  ],
  [/^(\d) answers: the change is safe\.$/, (m) => m.view.volume.vdl >= (m.write?.commit ?? 1e9)],
  [
    /^Committed\. The page never left\.$/,
    (m) => notes(m).some((note) => note.type === 'commit-returned' && note.lsn === m.write?.commit),
  ],

  [/^(\w+) starts again, without any page\.$/, (m, [, id]) => starts(m, id)],
  [/^(\w+) is dead\./, (m, [, id]) => dead(m, id)],
  [
    /^(\w+) lacks this page, and asks (\w+)\.$/,
    (m, [, who, whom]) =>
      m.view.instances.some(
        ({ id, pendingReads }) =>
          id === who && pendingReads.some(({ segment }) => hostOf(m, segment) === whom),
      ),
  ],
  [/^(\w+) puts the changes on its old page\.$/, (m, [, id]) => alive(m, id)],
  [/^(\w+) does not answer\.$/, (m, [, id]) => !alive(m, id)],
  [/^(\w+) is gone for good, with its log\.$/, (m, [, id]) => machine(m, id)?.state === 'lost'],
  [/^Nobody sent this page\. (\w+) built it from its log\.$/, (m, [, id]) => hasMade(m, id, true)],
  [/^(\w+) had this page ready\.$/, (m, [, id]) => hasMade(m, id, false)],

  [
    /^(\w+) only reads, from the same six copies\.$/,
    (m, [, id]) => m.view.instances.some((each) => each.id === id && each.role === 'replica'),
  ],
  [/^(\w+) falls behind\. Nobody waits for it\.$/, (m) => canWrite(m)],
  [/^(\w+) catches up\.$/, (m, [, id]) => alive(m, id)],
  [/^(\w+) is only [\d.]+ ms behind again\.$/, (m, [, id]) => alive(m, id)],
  [/^([A-C]\d|R\d|W) starts again\.$/, (m, [, id]) => starts(m, id)],

  [
    /^(\w+) asks the copies where the log ends\.$/,
    (m, [, id]) => machine(m, id)?.state === 'recovering',
  ],
  [/^Nobody writes\. The copies keep everything\.$/, (m) => writers(m).length === 0],
  [/^Every change goes through one writer\.$/, (m) => writers(m).length === 1],
  [/^The writer is dead\. Nothing is lost\.$/, (m) => dead(m, 'W') && keepsAll(m)],
  [/^(\w+) writes now\. Nothing is lost\.$/, (m, [, id]) => writes(m, id ?? '') && keepsAll(m)],
  [/^(\w+) writes now, to the same six copies\.$/, (m, [, id]) => writes(m, id ?? '')],

  [/^Each zone has two of six copies\.$/, (m) => living(m) === 6],
  [/^Zone (\w) is gone\. Writes go on\.$/, (m, [, az]) => zoneOff(m, az) && canWrite(m)],
  [/^This write waits for one more copy\.$/, (m) => living(m) === 3 && waits(m)],
  [/^The next write will wait\.$/, (m) => living(m) === 3],
  [/^Reads go on\. Writes wait for one more\.$/, (m) => living(m) === 3],
  [
    /^(\w+) is back, and the write is answered\.$/,
    (m, [, id]) => alive(m, id) && m.write?.passed.length === 5,
  ],
  [/^(\w+) is back, and writes go on\.$/, (m, [, id]) => alive(m, id) && canWrite(m)],

  [
    /^(\w+) fills a new copy, in \w+ seconds\.$/,
    (m, [, id]) => replacements(m).length > 0 && alive(m, id),
  ],
  [/^(\w+) has everything now\.$/, (m, [, id]) => replacements(m).some(({ host }) => host === id)],
  [
    /^(\w+) has the sixth copy now\.$/,
    (m, [, id]) => replacements(m).length === 0 && six(m).some(({ host }) => host === id),
  ],
  [/^(\w+) is silent\. Nobody replaces it yet\.$/, (m, [, id]) => !alive(m, id)],
  [/^No machine is free to replace (\w+)\.$/, (m, [, id]) => !alive(m, id)],
  [/^(\w+) is dead, too: the new copy waits\.$/, (m, [, id]) => dead(m, id)],
  [/^(\w+) is dead, too\. Another copy goes on\.$/, (m, [, id]) => dead(m, id)],
  [
    /^(\w+) is back before (\w+) is full\.$/,
    (m, [, id]) => !dead(m, id) && replacements(m).length > 0,
  ],
  [/^(\w+) is back, and keeps its place\.$/, (m, [, id]) => six(m).some(({ host }) => host === id)],
  [/^Six machines have the same ten gigabytes\.$/, (m) => living(m) === 6],

  [/^The next hexagon has to wait\.$/, (m) => m.view.hosts.some(({ id }) => !alive(m, id))],
  [
    /^The new protection group waits for (\w+)\.$/,
    (m, [, id = '']) => m.view.control.growing !== null && !alive(m, id),
  ],
  [/^No page is free\. The write waits for a group\.$/, (m) => m.view.groups.length === 1],
  [/^Whenever one is full, another begins\.$/, (m) => m.view.groups.length > 1],
  [/^This group is full: ten gigabytes\.$/, (m) => m.view.groups.length === 1],
  [/^Another hexagon begins\. There is room for 13,108\.$/, (m) => m.view.groups.length === 2],
  [
    /^(\d+) hexagons: room for (\d+) gigabytes\.$/,
    ({ view }, [, n, gb]) => view.groups.length === count(n) && count(gb) === 10 * count(n),
  ],

  [
    /^On page\s(\d+), in group\s(\d+), on (\w+) machines?\.$/,
    (m, [, page, id, n]) =>
      m.view.groups.some(
        (each) =>
          each.id === count(id) &&
          each.firstPage <= count(page) &&
          each.lastPage >= count(page) &&
          each.segments.filter(({ scl, host }) => scl >= each.pgcl && alive(m, host)).length <=
            count(n),
      ),
  ],
  [/^It goes on page (\d+), between its neighbours\.$/, (m) => waits(m)],
  [/^The writer looks for its page\.$/, (m) => waits(m)],

  [/^With three copies, data is lost /, (m) => m.run.scenario.config.quorumModel === '2/3'],
  [/^Three copies more: over /, (m) => m.run.scenario.config.quorumModel !== '2/3'],

  [/^Aurora has answered\. MySQL still waits\.$/, (m) => !!last(m, 'commit-returned')],
  [/^One round trip, not \d+ steps in a row\.$/, (m) => !!last(m, 'commit-returned')],
  [/^One slow disk: /, (m) => m.run.interventions.some(({ act }) => act.op === 'slow')],

  [/^(\w+) copies have the new row\.$/, (m, [, n]) => holders(m) === count(n)],
  [/^Now (\w+) copies had to answer\.$/, (m, [, n]) => holders(m) >= count(n)],
  [
    /^(The writer|W|R1) reaches (\w+) cop(y|ies)\.$/,
    (m, [, who, n]) => reachedBy(m, who === 'R1' ? 'R1' : 'W') === count(n),
  ],
  [/^The writer is dead\. Who knows the row\?$/, (m) => writers(m).length === 0],
  [/^It was committed\. Now it is gone\.$/, (m) => !keepsAll(m)],
  [/^Nothing was promised, so nothing is lost\.$/, (m) => keepsAll(m)],
  [/^The row is there\.$/, (m) => keepsAll(m)],

  [/^(\w+) takes over\.( It asks the copies what is safe\.)?$/, (m, [, id]) => starts(m, id)],
  [
    /^(The writer|\w+) cannot open yet: a fourth copy has to confirm the cut\.$/,
    (m, [, id]) => starts(m, named(id)) && living(m) === 3,
  ],
  [
    /^(The writer|\w+) cannot open yet: it needs (\w+) more cop/,
    (m, [, id, n]) => starts(m, named(id)) && living(m) === 4 - count(n),
  ],
  [
    /^(The writer|\w+) cannot open yet: (.+) starts?\.$/,
    (m, [, id, who = '']) => {
      const starting = m.view.hosts.filter((host) => starts(m, host.id)).map((host) => host.id);
      const [word = ''] = who.split(' ');
      const isTold = who.endsWith('machines')
        ? count(word) === starting.length
        : who === starting.join(' and ');
      return starts(m, named(id)) && isTold;
    },
  ],
  [
    /^(\w+) writes now\. Clients still look for it\.$/,
    (m, [, id]) =>
      writes(m, id ?? '') &&
      m.view.clients.every((client) => client.kind === 'console' || client.endpoint !== id),
  ],
  [
    /^Writes wait: (.+) catch(es)? up\.$/,
    (m) => living(m) >= 4 && six(m).filter(({ state }) => state === 'complete').length < 4,
  ],
  [
    /^Writes wait for room in the undo\.$/,
    (m) =>
      writers(m).some(({ sessions }) => sessions.some(({ detail }) => detail === 'undo-full')) &&
      m.view.instances.some(({ id }) => !alive(m, id)),
  ],
  [/^Nobody writes\. (\w+) will take over\.$/, (m, [, id]) => !writers(m).length && !dead(m, id)],
  [/^Nobody is left to write\./, (m) => !writers(m).length],
  [/^Writes wait for (\w+) more cop(y|ies)\.$/, (m, [, n]) => living(m) === 4 - count(n)],
  [/^Writes go on\. (\w+) starts\.$/, (m, [, id]) => canWrite(m) && starts(m, id)],
  [
    /^Writes go on\. No replica is left\.$/,
    (m) => canWrite(m) && m.view.instances.filter(({ id }) => alive(m, id)).length === 1,
  ],
  [/^The writer starts\.$/, (m) => starts(m, 'W')],
  [
    /^(\w+) machines start\.$/,
    (m, [, n]) => m.view.hosts.filter(({ id }) => starts(m, id)).length === count(n),
  ],
  [/^Writes go on with (\w+) cop(y|ies)\.$/, (m, [, n]) => canWrite(m) && living(m) === count(n)],
  [/^(The writer|\w+) and all six copies work\.$/, (m) => canWrite(m) && living(m) === 6],
  [
    /^((?:[A-C]\d|R\d|W)(?: and (?:[A-C]\d|R\d|W))*) starts?\.$/,
    (m, [, ids]) => (ids ?? '').split(' and ').every((id) => starts(m, id)),
  ],
  [
    /^((?:[A-C]\d)(?: and [A-C]\d)*) asks? the others for what (it|they) missed\.$/,
    (m, [, ids]) => (ids ?? '').split(' and ').every((id) => alive(m, id)),
  ],

  [/^(\w+) (is|are) left\. (Writes go on|Now every one counts)/, (m, [, n]) => left(m, n, true)],
  [/^(\w+) (is|are) left(:|, and lacks?) /, (m, [, n]) => left(m, n, false)],
  [/^All six are dead: nobody can read or write\.$/, (m) => living(m) === 0],
  [/^All of zone (\w) is gone\. Writes go on\.$/, (m, [, az]) => zoneOff(m, az) && canWrite(m)],
  [
    /^(?:Zone )?(\w+) is back\. Writes go on, and nothing was lost\.$/,
    (m) => canWrite(m) && keepsAll(m),
  ],
  [
    /^(\w+) writes now\. Nothing that was committed is lost\.$/,
    (m, [, id]) => writes(m, id ?? '') && keepsAll(m),
  ],
  [/^(\w+) writes now, and a committed change is gone\.$/, (m) => !keepsAll(m)],
  [/^The database starts again\.$/, (m) => writers(m).length === 0],
  [/^(The writer|\w+) is dead\. The data is not\.$/, (m) => writers(m).length === 0],
  [/^All six again\. They caught up by themselves\.$/, (m) => living(m) === 6],
  [/^Every change goes to six machines\./, (m) => living(m) === 6],
];

/** Figures in the line of why. */
const WHYS: readonly (readonly [RegExp, Check])[] = [
  [/^(\d) copies are left, and/, (m, [, n]) => living(m) === count(n)],
  [/^Of \d copies (\d) can answer/, (m, [, n]) => living(m) === count(n)],
  [/find everything, and (\w+) cop/, (m, [, n]) => living(m) === count(n)],
  [/^(\w+) other cop(y has|ies have) the same log/, (m, [, n]) => living(m) >= count(n)],
  [
    /gets (\d+) bytes\./,
    (m, [, n]) =>
      count(n) === sentFor(m).reduce((sum, note) => sum + ('bytes' in note ? note.bytes : 0), 0),
  ],
];

const left = (moment: Moment, word: string | undefined, writesOn: boolean): boolean =>
  living(moment) === count(word) && canWrite(moment) === writesOn;

/** Copies that have the newest write. */
const holders = (moment: Moment): number =>
  six(moment).filter(({ scl }) => scl >= (moment.write?.commit ?? 0)).length;

const checked = (facts: typeof FACTS, words: string, moment: Moment): readonly boolean[] =>
  facts.flatMap(([pattern, check]) => {
    const found = words.match(pattern);
    return found ? [check(moment, found)] : [];
  });

/** Whether what is said of a moment is so; null where nobody knows how to find out. */
export function isTrue(
  { says, why }: Pick<Telling, 'says' | 'why'>,
  moment: Moment,
): boolean | null {
  const about = checked(FACTS, says, moment);
  if (about.length === 0 && !ASKS.some((each) => each.test(says))) return null;
  return [...about, ...checked(WHYS, why, moment)].every(Boolean);
}
