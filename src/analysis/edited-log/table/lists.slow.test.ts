import { describe, expect, it } from 'vitest';
import { computeAnswers } from '../answers.ts';
import { randomCases } from '../random-log.testkit.ts';
import { parseTable } from '../table.ts';
import { quote } from './problem.ts';
import { read, summaryOf } from './read.testkit.ts';

function pointsOf(text: string) {
  const result = parseTable(text);
  return result.ok ? computeAnswers(result.value.log).byScls : result.problem;
}

type Rows = readonly (readonly string[])[];

const toRows = (table: string): Rows => table.split('\n').map((line) => line.split('|'));
const quoted = (cell: string) => (cell.includes(',') ? `"${cell}"` : cell);

/** The ways in which spreadsheets, Markdown and people write the same cells. */
const FORMATS: Readonly<Record<string, (cells: readonly string[]) => string>> = {
  CSV: (cells) => cells.map(quoted).join(','),
  'quoted CSV': (cells) => `"${cells.join('","')}"\r`,
  semicolons: (cells) => `${cells.join(';')};;`,
  tabs: (cells) => cells.join('\t').trimEnd(),
  'an empty first column': (cells) => `\t${cells.join('\t')}`,
  Markdown: (cells) => `| ${cells.join(' | ')} |`,
  spaces: (cells) => cells.map((cell) => cell.padEnd(16)).join(''),
  'spaces on the left': (cells) => cells.map((cell) => cell.padStart(16)).join(''),
};

const HAS_AND_MISSING = `| Node | Has      | Missing  |
| ---- | -------- | -------- |
| A1   | 301-304  |          |
| A2   | 301-302  | 303, 304 |
| B1   | 301, 303 | 302, 304 |
| B2   | 301-302  | 303, 304 |
| C1   | 301-304  |          |
| C2   | 301-303  | 304      |
`;
const HELD =
  'A1: 301-304\nA2: 301-303\nB1: 301, 303-304\nB2: 301-304\nC1: 301-303, 305\nC2: 301-304\n';
const MISSING = 'A1: 305\nA2: 304, 305\nB1: 302, 305\nB2: 305\nC1: 304\nC2: 305\n';
const ALL = 'LSNs: 301-305\n';
const RECORDS =
  '301 0 xxxxxx end / 302 0 xx.xxx end / 303 0 xxxxxx end / 304 0 x.xx.x end / 305 0 ....x. end';

const SCLS = 'A1 306\nA2 304\nB1 305\nB2 302\nC1 306\nC2 303\n';
const SCL_RECORDS =
  '302 0 xxxxxx end / 303 0 xxx.xx end / 304 0 xxx.x. end / 305 0 x.x.x. end / 306 0 x...x. end';
const eachScl = (form: string) => SCLS.replace(/(\w+) (\d+)/g, form);

const BY_GROUP = 'A1|105|106\nA2|105|104\nB1|103|104\nB2|103|104\nC1|103|102\nC2|101|102';
const GROUP_RECORDS =
  '101 1 xxxxxx end / 102 2 xxxxxx end / 103 1 xxxxx. end / 104 2 xxxx.. end / 105 1 xx.... end / 106 2 x..... end';
const eachGroup = (form: string) => BY_GROUP.replace(/(\w+)\|(\d+)\|(\d+)/g, form);

describe('missing records', () => {
  it('does not count a column of them as held', () => {
    expect(pointsOf(HAS_AND_MISSING)).toMatchObject({ vcl: 302, vdl: 302 });
  });

  it('does not count lists of them as held', () => {
    const text = `${ALL}Missing records:\n${MISSING}`;
    expect(pointsOf(text)).toMatchObject({ vcl: 303, vdl: 303 });
    expect(summaryOf(text)).toBe(
      'Read 5 records, with a list of missing records per node. Every record ends a mini-transaction.',
    );
  });

  it.each([
    ...['MISSING', '## Lost', '**Gaps:**', '# missing LSNs', 'Gaps per node', 'Not received:'],
    ...['Node | Missing', 'Node  Missing LSNs', 'node,missing_lsns'],
    ...['Missing,,,', '* Missing'],
  ])('understands the title %j', (title) => {
    expect(read(`${ALL}${title}\n${MISSING}`)).toBe(RECORDS);
    expect(read(`${title}\n${ALL}${MISSING}`)).toBe(RECORDS);
  });

  it.each([
    ...[' lacks', ': missing', ' is missing', ' lost:'].map(
      (words) => ALL + MISSING.replaceAll(':', words),
    ),
    `Has:\n${HELD}Missing:\n${MISSING}`,
    `Missing:\n${MISSING}Received:\n${HELD}`,
    `${HELD}Missing:\nB1: 302`,
    `Records lost in the storm\nHeld:\n${HELD}`,
  ])('reads %j', (text) => {
    expect(read(text)).toBe(RECORDS);
  });

  it('applies a group’s heading to that group alone', () => {
    const second = HELD.replaceAll('30', '40');
    expect(read(`PG 1: missing records\n${ALL}${MISSING}PG 2\n${second}`)).toBe(
      `${RECORDS.replaceAll(' 0 ', ' 1 ')} / ${RECORDS.replace(/30(\d) 0/g, '40$1 2')}`,
    );
  });

  const GRID = 'LSN 301 302\nA1 x .\nA2 x .\nB1 x x\nB2 . .\nC1 x .\nC2 x .\n';
  describe.each([ALL + HELD, GRID, 'LSN copies\n301 4\n'])('above %j', (table) => {
    it.each([
      'Lost in the storm:',
      'The table shows what each node did not get.',
      'Failed:',
      'Missing?',
      'What each node is missing:',
      'Gaps after the crash:',
      'Each node has all records except:',
      'Not yet replicated',
      'Fehlende Einträge',
      ...['Failed writes', 'Rejected writes', 'Timed out', 'In transit', 'Not durable'],
      ...['Unreplicated records', 'No copy of', 'Holes per node', 'Each node doesn’t have:'],
      'Exercise 3: records not in the log',
      'PG 0 (lost overnight)',
    ])('refuses the title %j, which it does not understand', (title) => {
      expect(read(`${title}\n${table}`)).toMatch(
        new RegExp(`^Line 1: “${title.slice(0, 4)}.*” may mean that the table shows what`),
      );
    });

    it.each([
      'Which records are missing?',
      'Name, date, class',
      'Homework 2, group 7',
      ...['Exercise 3: Durability', 'Week 5: redo records', 'Answer = 301'],
      ...['Untitled spreadsheet', 'State before recovery'],
      ...['Distributed Systems', 'Übung 3', 'Storage nodes:', '## Aurora quiz', '# Jo’s try'],
    ])('still skips the title %j', (title) => {
      expect(read(`${title}\n${table}`)).toBe(read(table));
    });

    it.each([
      ...['Part (a)', 'From the whiteboard', '练习一', 'Ungraded quiz', '## Warm-up', 'Aufgabe'],
      ...['Without notes', 'Behind the scenes', 'Unsolved', 'Unexpected crash'],
      ...['# TODO', 'Week 5 backlog', 'Exercise 3: acks and nacks', 'Week 2: mssing'],
      ...['Each node sends acks or nacks.'],
    ])('skips and reports the unknown title %j', (title) => {
      expect(read(`${title}\n${table}`)).toBe(read(table));
      expect(summaryOf(`${title}\n${table}`)).toContain(`Skipped line 1 (${quote(title)})`);
    });
  });

  it('applies “Missing” on either side of an unknown title', () => {
    expect(read(`Part (a)\n${ALL}Missing:\n${MISSING}`)).toBe(RECORDS);
    expect(read(`${ALL}Missing:\nPart (a)\n${MISSING}`)).toBe(RECORDS);
  });

  it.each(['Mising', 'Backlog:', 'Unsent'])(
    'refuses lists under the doubtful heading %j, until a line says what they are',
    (title) => {
      expect(read(`${title}\n${ALL}${MISSING}`)).toMatch(/^Line 1: “.*” may mean/);
      expect(read(`Week 5\n${title}\nPG 1\n${ALL}${MISSING}`)).toMatch(/^Line 2: “.*” may mean/);
      expect(read(`${title}\n${ALL}Missing:\n${MISSING}`)).toBe(RECORDS);
      expect(read(`${title}\n${ALL}Held:\n${HELD}`)).toBe(RECORDS);
    },
  );

  it.each(['Backlog', 'Unsent'])('asks what the marks below %j mean', (title) => {
    expect(read(`${title}\n${GRID}`)).toContain('Add the line “x = held” or “x = missing”.');
    expect(read(`${title}\n${GRID}x = held`)).toBe(read(GRID));
  });

  it.each(['The backlog is shown above.', 'Unconfirmed, like each table in this quiz.'])(
    'skips the remark %j below a table',
    (remark) => {
      for (const table of [HELD, GRID]) expect(read(table + remark)).toBe(read(table));
    },
  );

  it('takes marks under “Missing” only with a legend', () => {
    expect(read(`Missing:\n${GRID}`)).toContain('Add the line “x = held” or “x = missing”.');
    expect(read(`Missing:\n${GRID}x = missing`)).toBe('301 0 ...x.. end / 302 0 xx.xxx end');
  });
});

describe('SCLs', () => {
  it('reads a column of them, with CPLs', () => {
    const text = `Node  SCL\n${eachScl('$1    $2')}CPLs: 303, 306\n`;
    expect(pointsOf(text)).toMatchObject({ vcl: 304, vdl: 303 });
  });

  it('reads them as the picture labels them', () => {
    expect(pointsOf(eachScl('$1 SCL $2'))).toMatchObject({ vcl: 304, vdl: 304 });
    expect(summaryOf(eachScl('$1 SCL $2'))).toBe(
      'Read 5 records, with an SCL per node. Each node holds every record up to its SCL. Only the LSNs that the table names are records. Every record ends a mini-transaction.',
    );
  });

  it.each([
    ...['$1: SCL=$2', '$1,SCL,$2'].map(eachScl),
    ...['| $1 | SCL $2 |', '$1\tscl: $2'].map(eachScl),
    ...['SCLs:', '# SCL'].map((title) => `${title}\n${SCLS}`),
    'SCLs: 306, 304, 305, 302, 306, 303',
    'SCL = 306 304 305 302 306 303',
  ])('reads %j', (text) => {
    expect(read(text)).toBe(SCL_RECORDS);
  });

  it.each([
    `SCLs\nNode PG1 PG2\n${eachGroup('$1 $2 $3')}`,
    `Node PG 1 SCL PG 2 SCL\n${eachGroup('$1 $2 $3')}`,
    `PG 1 SCLs:\n${eachGroup('$1 $2')}\nSCLs of PG 2\n${eachGroup('$1 $3')}`,
    `PG 1\nNode SCL\n${eachGroup('$1 $2')}\nPG 2\nNode SCL\n${eachGroup('$1 $3')}`,
    'PG 1 SCLs: 105 105 103 103 103 101\nPG 2 SCLs: 106 104 104 104 102 102',
  ])('reads two groups from %j', (text) => {
    expect(read(text)).toBe(GROUP_RECORDS);
  });

  const TWO_GROUPS = `SCL|PG1|PG2\n${BY_GROUP}\n`;

  it('says that the SCLs of several groups leave the VCL open, unless the records are listed', () => {
    const text = TWO_GROUPS.replaceAll('105', '109').replaceAll('104', '108').replace('106', '108');
    expect(pointsOf(text)).toMatchObject({ pgcls: [103, 108], vcl: 108 });
    expect(summaryOf(text)).toContain('Another record could lower the VCL.');
    const listed = `${text}PG 1 LSNs: 101, 103, 105, 109\nPG 2 LSNs: 102, 104, 108`;
    expect(pointsOf(listed)).toMatchObject({ pgcls: [103, 108], vcl: 104 });
    expect(summaryOf(listed)).not.toMatch(/could lower|Skipped/);
  });

  it('adds a CPL that is no node’s SCL, unless it could be in several groups', () => {
    const spread = (text: string) => text.replace(/\d{3}/g, '$&0');
    expect(pointsOf(`SCL\n${spread(SCLS)}CPLs: 3000, 3035, 3100`)).toMatchObject({
      vcl: 3040,
      vdl: 3035,
    });
    expect(read(`${spread(TWO_GROUPS)}CPLs: 1025`)).toContain('Line 8: The CPL 1025 is not among');
  });

  it.each(['none', '0', '-'])('reads the SCL %j as no record', (none) => {
    expect(read(eachScl('$1 SCL $2').replace('302', none))).toBe(SCL_RECORDS.replace(/.*?\/ /, ''));
  });

  it('gives the answers of the log that they came from', () => {
    for (const { log } of randomCases(60)) {
      const { scls, byScls } = computeAnswers(log);
      const lines = log.groupNumbers.flatMap((number, group) => {
        const lsns = log.records.flatMap((record) => (record.group === group ? record.lsn : []));
        const rows = Object.entries(scls[group]!).map(
          ([node, scl]) => `${node} SCL ${scl ?? 'none'}`,
        );
        return lsns.length > 0 ? [`PG ${number}`, `LSNs: ${lsns.join(', ')}`, ...rows] : [];
      });
      const cpls = log.records.flatMap(({ lsn, isEnd }) => (isEnd ? lsn : []));
      const text = [...lines, `CPLs: ${cpls.join(', ') || 'none'}`].join('\n');
      expect(pointsOf(text), text).toMatchObject({ vcl: byScls.vcl, vdl: byScls.vdl });
    }
  });
});

describe.each(Object.entries(FORMATS))('columns with %s', (_, format) => {
  const write = (table: string) => toRows(table).map(format).join('\n');
  it.each([
    [
      'Node|Missing|Has\nA1|305|301-304\nA2|304, 305|301-303\nB1||301, 303, 304\nB2|305|301-304\nC1|304|301-303, 305\nC2|305|301-304',
      RECORDS,
    ],
    [
      'Node|SCL|Has\nA1|304|\nA2|303|\nB1|301|303, 304\nB2|304|\nC1|303|305\nC2|304|\nLSNs:|301-305',
      RECORDS,
    ],
    [`Node|SCL\n${eachScl('$1|$2')}`, SCL_RECORDS],
    [`Node|SCL\n${eachScl('$1|$2.0')}`, SCL_RECORDS],
    [`Node|SCL\n${eachScl('$1|1 $2')}`, SCL_RECORDS.replaceAll('30', '130')],
    [`Node|SCL\n${eachScl('$1|1,$2')}`, SCL_RECORDS.replaceAll('30', '130')],
    ['Node|A2|A1|B1|B2|C1|C2\nSCL|304|306|305|302|306|303', SCL_RECORDS],
    [`Node|PG 1 SCL|PG 2 SCL\n${BY_GROUP}`, GROUP_RECORDS],
    [`SCL|PG1|PG2\n${BY_GROUP}`, GROUP_RECORDS],
    [
      'SCL|A1|A2|B1|B2|C1|C2\nPG1|105|105|103|103|103|101\nPG2|106|104|104|104|102|102',
      GROUP_RECORDS,
    ],
    [
      'Node|PG1|PG2\nA1|101, 103, 105|102, 104, 106\nA2|101, 103, 105|102, 104\nB1|101, 103|102, 104\nB2|101, 103|102, 104\nC1|101, 103|102\nC2|101|102',
      GROUP_RECORDS,
    ],
  ])('reads %j', (table, records) => {
    expect(read(write(table))).toBe(records);
  });
});

it.each([
  [`Missing:\n${MISSING}`, 'Line 2: The lists say what is missing, but not which records exist.'],
  [`${ALL}${MISSING}Missing records`, 'Line 8: “Missing records” may mean'],
  [ALL + MISSING.replace(/\d$/gm, '$& missing'), 'Line 2: “missing” is not an LSN.'],
  [ALL + MISSING.replace(/\d$/gm, '$& # lost'), 'Line 2: “#” is not an LSN.'],
  [`LSNs (missing): 301-305\n${MISSING}`, 'Line 1: “LSNs (missing): 301-305” may mean'],
  [HAS_AND_MISSING.replace('302, 304', '303, 304'), 'Line 5: B1 both holds and lacks 303.'],
  [HAS_AND_MISSING.replace('Missing', 'Fehlt'), 'Line 4: This line fits no layout.'],
  [`Node|SCL||Note\n${eachScl('$1|$2|307|')}`, 'Line 2: This line fits no layout.'],
  [HAS_AND_MISSING.replace('301-303', '301-3O3'), 'Line 8: “3O3” is not an LSN.'],
  [`PG 1: 301, 303\nPG 2: 302, 304\n${HELD}`, 'Line 1: This line fits no layout.'],
  [SCLS, 'Line 1: One LSN could be a node’s only record or its SCL. Put the line “SCLs:”'],
  [`Node|PG1|PG2\n${BY_GROUP}`, 'a node’s only record or its SCL'],
  [`Node|SCL|SCL\n${BY_GROUP}`, 'Line 2: The node “A1” appears twice.'],
  [`|PG1|PG2\nNode|LSNs|LSNs\n${BY_GROUP}`, 'Line 3: This line fits no layout.'],
  [`SCL|PG1|PG2\n${BY_GROUP.replace('106', '105')}`, 'Line 2: LSN 105 is already on line 2.'],
  [`SCL|PG1|PG2\n${BY_GROUP.replace('106', '')}`, 'Line 2: The SCL of A1 is blank.'],
  [`SCL\n${SCLS.replace('304', '304, 306')}`, 'Line 3: The SCL of A2 is “304, 306”.'],
  [`Node,SCL\n${eachScl('$1,$2').replace('304', '')}`, 'Line 3: The SCL of A2 is blank.'],
  [`SCL\n${SCLS.replace('304', 'down')}`, 'Line 3: This line fits no layout.'],
  [`SCL\n${SCLS.replace('304', '?')}`, 'Line 3: This line fits no layout.'],
  [`SCL\n${SCLS.replace('A2 304\n', '')}`, 'this table has 5 nodes'],
  ['SCLs: 306, 304, 305, 302, 306', 'Line 1: This line has 5 SCLs.'],
  [`SCL\n${SCLS}CLPs: 303, 306`, 'Line 8: The SCL of CLPs is'],
  [`${HELD}Commits = 303`, 'Line 7: This line fits no layout.'],
  [`${ALL}B1 is missing 302\nB2 is missing 305\nC1 lacks 304`, 'this table has 3 nodes'],
  ['PG1: 105 105 103 103 103 101\nPG2: 106 104 104 104 102 102', 'Line 1'],
  [eachScl('SCL of $1 is $2'), 'Line 1: This line fits no layout.'],
  [eachScl('$1 SCL $2,').replaceAll('\n', ' '), 'Line 1: The SCL of A1 is'],
  [eachGroup('PG 1 $1: SCL $2\nPG 2 $1: SCL $3'), 'Line 1: This line fits no layout.'],
  [`Node|SCL|Beyond a gap\n${eachScl('$1|$2|309')}`, 'Line 2: This line fits no layout.'],
  [`${HELD}B1 SCL 304`, 'Line 7: The SCL of B1 is 304, but it lacks 302.'],
  [`${HELD}A1 SCL 303`, 'Line 7: The SCL of A1 is 303, but it also holds the next record, 304.'],
])('names the doubt or the mistake in %j', (text, problem) => {
  expect(read(text)).toContain(problem);
});
