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
])('follows SET NAMES %s', (name, raw, text) => {
  expect(decode(header(name) + raw)).toEqual(ok(header(name) + text));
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
