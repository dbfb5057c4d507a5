import { expect, it } from 'vitest';
import { ok } from '../../../sim/engine/result.ts';
import { decodeDump } from './decode-dump.ts';

const decode = (raw: string, encoding?: string) =>
  decodeDump(Buffer.from(raw, 'latin1'), { encoding });
const header = (name: string) => `-- dump\n/*!40101 SET NAMES ${name} */;\n`;

it.each([
  ['utf8mb4', 'Zo\xc3\xab', 'Zoë'],
  ['latin1', 'Zo\xeb \x80', 'Zoë €'],
  ['cp1251', '\xa8\xe6', 'Ёж'],
  ['cp932', '\x95\x5c', '表'],
  ['eucjpms', '\xc9\xbd', '表'],
  ['koi8u', '\xa7', 'ї'],
  ['latin7', '\xe0', 'ą'],
  ['macroman', '\x91', 'ë'],
  ['tis620', '\xa1', 'ก'],
])('follows SET NAMES %s', (name, raw, text) => {
  expect(decode(header(name) + raw)).toEqual(ok(header(name) + text));
});

/** Each part is a text, or its bytes and what they mean. */
it.each<[string, ...(string | [raw: string, text: string])[]]>([
  [
    'a second SET NAMES',
    'SET NAMES latin1;\n',
    ["('Z\xfcrich');\n", "('Zürich');\n"],
    "set names 'utf8mb4' COLLATE utf8mb4_bin;",
    ["('Z\xc3\xbcrich');", "('Zürich');"],
    'SET CHARACTER SET cp1251;',
    ['\xe6', 'ж'],
  ],
  ['rows before the first one', ["('\xc3\xab');", "('ë');"], 'SET NAMES latin1;', ['\xeb', 'ë']],
  ['a comment before the first one', ['-- \xeb\n', '-- ë\n'], 'SET NAMES latin1;'],
  [
    'mysqldump’s definitions, which are always UTF-8',
    '/*!40101 SET @OLD_CHARACTER_SET_CLIENT=@@CHARACTER_SET_CLIENT */;\n/*!50503 SET NAMES latin1 */;\n',
    '/*!40101 SET @saved_cs_client     = @@character_set_client */;\n',
    '/*!50503 SET character_set_client = utf8mb4 */;\n',
    ['CREATE TABLE `caf\xc3\xa9` (a TEXT);\n', 'CREATE TABLE `café` (a TEXT);\n'],
    '/*!40101 SET character_set_client = @saved_cs_client */;\n',
    ['INSERT INTO `caf\xe9` VALUES (1);\n', 'INSERT INTO `café` VALUES (1);\n'],
    '/*!40101 SET CHARACTER_SET_CLIENT=@OLD_CHARACTER_SET_CLIENT */;\n',
    ['\xc3\xab', 'ë'],
  ],
  [
    'no SET NAMES in a string or a comment',
    "('\nSET NAMES latin1;');\n-- it's SET NAMES latin1;\n/*\nSET NAMES latin1; */",
    ['\xc3\xab', 'ë'],
  ],
  [
    'one after a string that ends in the byte of a backslash',
    'SET NAMES sjis;',
    ["('\x95\x5c');", "('表');"],
    'SET NAMES latin1;',
    ["('\xeb');", "('ë');"],
  ],
])('follows %s', (_, ...parts) => {
  const join = (at: 0 | 1) => parts.map((part) => (Array.isArray(part) ? part[at] : part)).join('');
  expect(decode(join(0))).toEqual(ok(join(1)));
});

it('needs a choice if SET NAMES is wrong', () => {
  const raw = `${header('sjis')}Zo\xeb'`;
  expect(decode(raw)).toMatchObject({
    cause: 'encoding',
    problem: expect.stringContaining('not Shift_JIS: line 3'),
  });
  expect(decode(raw, 'windows-1252')).toEqual(ok(`${header('sjis')}Zoë'`));
});

it.each([undefined, 'windows-1251'])('keeps the bytes of binary values in %s', (encoding) => {
  const raw = "(_binary '\xff\xd8\\0\\'\\t',_binary '\xc3\xab',_binary '\0',_binary 'a')";
  expect(decode(raw, encoding)).toEqual(ok("(X'ffd8002709',X'c3ab',X'00',_binary 'a')"));
});
