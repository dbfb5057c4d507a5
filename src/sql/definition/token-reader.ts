import { expandExponent } from '../../sim/database/statements/arithmetic.ts';
import type { TableName } from '../../sim/database/statements/table.ts';
import { parseIdentifier } from '../parse-primitives.ts';

interface Token {
  /** A `name` is in backticks. `bytes` is a hexadecimal or bit literal. */
  readonly kind: 'word' | 'name' | 'string' | 'number' | 'bytes' | 'symbol' | 'end';
  /** The token's text without quotes and escapes. For `bytes`, it is the hexadecimal digits. */
  readonly value: string;
  readonly from: number;
  readonly to: number;
}

const WORD_CHAR = String.raw`[\w$\u0080-\uffff]`;
const TOKEN = new RegExp(
  [
    String.raw`(?<space>\s+)`,
    // A character set introducer can be ignored, because text is stored as Unicode.
    String.raw`(?:_(?:binary|latin1|utf8\w*) ?|n)?(?:${[
      String.raw`(?<string>'[^'\\]*(?:(?:\\.|'')[^'\\]*)*'|"[^"\\]*(?:(?:\\.|"")[^"\\]*)*")`,
      `(?<hex>x'[0-9a-f]*'|0x[0-9a-f]+(?!${WORD_CHAR}))`,
      `(?<bits>b'[01]*'|0b[01]+(?!${WORD_CHAR}))`,
    ].join('|')})`,
    '`(?<name>[^`]*(?:``[^`]*)*)`',
    String.raw`(?<number>(?:\d+\.?\d*|\.\d+)(?:e[+-]?\d{1,3})?)(?!${WORD_CHAR})`,
    `(?<word>${WORD_CHAR}+)`,
    '.',
  ].join('|'),
  'isy',
);

const ESCAPES: Readonly<Record<string, string>> = {
  ...{ 0: '\0', b: '\b', n: '\n', r: '\r', t: '\t', Z: '\x1a' },
  ...{ '%': '\\%', _: '\\_' },
};

const unquoteString = (quoted: string): string =>
  quoted
    .slice(1, -1)
    .replace(quoted.startsWith("'") ? /\\(.)|''/gs : /\\(.)|""/gs, (all, char?: string) =>
      char === undefined ? all.slice(1) : (ESCAPES[char] ?? char),
    );

const digitsOf = (literal: string): string => literal.slice(2).replace("'", '');
const toWholeBytes = (hex: string): string => (hex.length % 2 === 0 ? hex : `0${hex}`);

function classify({ 0: text, groups = {} }: RegExpExecArray): Pick<Token, 'kind' | 'value'> {
  const { string, hex, bits, name, number, word } = groups;
  if (string) return { kind: 'string', value: unquoteString(string) };
  if (hex) return { kind: 'bytes', value: toWholeBytes(digitsOf(hex)) };
  if (bits)
    return { kind: 'bytes', value: toWholeBytes(BigInt(`0b0${digitsOf(bits)}`).toString(16)) };
  if (name !== undefined) return { kind: 'name', value: name };
  if (number)
    return {
      kind: 'number',
      value: expandExponent(number).replace(/^\./, '0.').replace(/\.$/, ''),
    };
  return { kind: word ? 'word' : 'symbol', value: text };
}

function tokenAt(text: string, from: number): Token {
  TOKEN.lastIndex = from;
  let match = TOKEN.exec(text);
  while (match?.groups?.['space']) match = TOKEN.exec(text);
  return match
    ? { ...classify(match), from: match.index, to: TOKEN.lastIndex }
    : { kind: 'end', value: '', from: text.length, to: text.length };
}

export const quoteName = (name: string): string => `\`${name.replaceAll('`', '``')}\``;

/** Reports a token that the grammar does not allow at `offset`. */
export class UnexpectedTokenError extends Error {
  readonly offset: number;

  constructor(offset: number) {
    super('Unexpected token');
    this.offset = offset;
  }
}

/** The reserved words that users most often choose as a name. */
const RESERVED_NAME = /^(?:order|group|desc|from|to|select|table|where|values|limit|default|use)$/i;

/** Reads the tokens of one statement from left to right, skipping white space and comments. */
export class TokenReader {
  readonly #text: string;
  /** The next token, which has not been consumed. */
  next: Token;

  constructor(text: string) {
    this.#text = text;
    this.next = tokenAt(text, 0);
  }

  take(): Token {
    const token = this.next;
    this.next = tokenAt(this.#text, token.to);
    return token;
  }

  /**
   * Consumes the first of the phrases that comes next, and returns it. A phrase is a list of
   * uppercase keywords and symbols, separated by spaces. Returns null if none matches.
   */
  accept<Phrase extends string>(...phrases: readonly Phrase[]): Phrase | null {
    const start = this.next;
    for (const phrase of phrases) {
      if (phrase.split(' ').every((keyword) => this.#takeKeyword(keyword))) return phrase;
      this.next = start;
    }
    return null;
  }

  #takeKeyword(keyword: string): boolean {
    const { kind, value } = this.next;
    const isMatch = (kind === 'word' || kind === 'symbol') && value.toUpperCase() === keyword;
    if (isMatch) this.take();
    return isMatch;
  }

  /** True if one of the phrases comes next. Consumes nothing. */
  isAt(...phrases: readonly string[]): boolean {
    const start = this.next;
    const found = this.accept(...phrases);
    this.next = start;
    return found !== null;
  }

  get isAtEnd(): boolean {
    return this.next.kind === 'end';
  }

  expect<Phrase extends string>(...phrases: readonly Phrase[]): Phrase {
    return this.accept(...phrases) ?? this.fail();
  }

  expectEnd(): void {
    if (!this.isAtEnd) this.fail();
  }

  fail(): never {
    throw new UnexpectedTokenError(this.next.from);
  }

  /** Consumes a token of one of the given kinds, and returns its value. */
  value(...kinds: readonly Token['kind'][]): string {
    return kinds.includes(this.next.kind) ? this.take().value : this.fail();
  }

  integer(): number {
    return /^\d+$/.test(this.next.value) ? Number(this.value('number')) : this.fail();
  }

  name(objectType: string): string {
    if (this.next.kind === 'word' && RESERVED_NAME.test(this.next.value)) this.fail();
    return parseIdentifier(this.value('word', 'name', 'string'), objectType);
  }

  tableName(): TableName {
    const first = this.name('table');
    return this.accept('.')
      ? { database: first, table: parseIdentifier(this.value('word', 'name', 'string'), 'table') }
      : { database: null, table: first };
  }

  list<Item>(readItem: () => Item): Item[] {
    const items = [readItem()];
    while (this.accept(',')) items.push(readItem());
    return items;
  }

  parenthesized<Item>(readItem: () => Item): Item[] {
    this.expect('(');
    const items = this.list(readItem);
    this.expect(')');
    return items;
  }

  /**
   * Consumes tokens up to the next comma or closing parenthesis that is not nested, and returns
   * their text.
   */
  item(): string {
    const { from } = this.next;
    let [to, depth] = [from, 0];
    for (; !this.isAtEnd; to = this.take().to) {
      const symbol = this.next.kind === 'symbol' ? this.next.value : '';
      if (depth === 0 && (symbol === ',' || symbol === ')')) break;
      if (symbol === '(') depth++;
      if (symbol === ')') depth--;
    }
    return this.#text.slice(from, to);
  }

  /** Consumes a parenthesized group without interpreting it, and returns the text inside. */
  group(): string {
    return this.parenthesized(() => this.item()).join(', ');
  }

  rest(): string {
    const { from } = this.next;
    this.next = tokenAt(this.#text, this.#text.length);
    return this.#text.slice(from);
  }
}
