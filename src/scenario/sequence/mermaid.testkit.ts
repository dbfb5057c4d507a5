/**
 * An arrow in a parsed diagram. This file parses only the subset of Mermaid's sequence diagram
 * grammar that the generator emits.
 */

interface ArrowStatement {
  readonly from: string;
  readonly head: string;
  readonly to: string;
  readonly text: string;
}

export type DiagramItem =
  | ({ readonly kind: 'arrow'; readonly branch: number | null } & ArrowStatement)
  | { readonly kind: 'note'; readonly over: string; readonly text: string };

export interface ParsedDiagram {
  readonly comments: readonly string[];
  readonly boxes: ReadonlyMap<string, readonly string[]>;
  readonly participants: readonly string[];
  /** Arrows and notes in order. An arrow inside a `par` block carries the index of its branch. */
  readonly items: readonly DiagramItem[];
}

const NAME_PATTERN = '[A-Za-z][A-Za-z0-9]*';
/** Matches text in which Mermaid's special characters appear only as numeric entities. */
const ESCAPED_TEXT = /^(?:[^#;<>%&$\n]|#\d+;)+$/;

/** Parses a diagram. Throws at the first line that is not valid in the supported subset. */
export function parseSequenceDiagram(diagram: string): ParsedDiagram {
  if (!diagram.endsWith('\n')) throw new Error('missing final line break');
  const lines = diagram.slice(0, -1).split('\n');
  const comments = lines.filter((line) => line.startsWith('%% '));
  const [head, numbered, ...rest] = lines.filter((line) => !line.startsWith('%% '));
  if (head !== 'sequenceDiagram') throw new Error(`begins with "${head}"`);
  if (numbered !== 'autonumber') throw new Error(`expected autonumber, got "${numbered}"`);
  const parser = new DiagramParser();
  for (const line of rest) parser.read(line);
  return { comments, ...parser.result() };
}

/** A statement's pattern and the parser action that handles it. */
type GrammarRule = readonly [
  pattern: RegExp,
  apply: (parser: DiagramParser, match: readonly string[]) => void,
];

const GRAMMAR_RULES: readonly GrammarRule[] = [
  [/^end$/, (parser) => parser.end()],
  [/^box transparent (.+)$/, (parser, [title = '']) => parser.box(title)],
  [
    new RegExp(`^participant (${NAME_PATTERN})$`),
    (parser, [name = '']) => parser.participant(name),
  ],
  [/^par (.+)$/, (parser, [title = '']) => parser.par(title)],
  [/^and (.+)$/, (parser, [title = '']) => parser.and(title)],
  [/^rect rgba\(\d+, \d+, \d+, 0\.\d+\)$/, (parser) => parser.rect()],
  [
    new RegExp(`^Note over (${NAME_PATTERN}): (.+)$`),
    (parser, [over = '', text = '']) => parser.note(over, text),
  ],
  [
    new RegExp(`^(${NAME_PATTERN})(->>|-->>|-\\)|-x)(${NAME_PATTERN}): (.+)$`),
    (parser, [from = '', head = '', to = '', text = '']) => parser.arrow({ from, head, to, text }),
  ],
];

class DiagramParser {
  readonly #boxes = new Map<string, string[]>();
  readonly #participants: string[] = [];
  readonly #items: DiagramItem[] = [];
  readonly #openBlocks: ('box' | 'par' | 'rect')[] = [];
  #boxParticipants: string[] = [];
  #branch = 0;

  read(line: string): void {
    for (const [pattern, apply] of GRAMMAR_RULES) {
      const match = pattern.exec(line);
      if (match === null) continue;
      apply(this, match.slice(1));
      return;
    }
    throw new Error(`not a statement: ${line}`);
  }

  end(): void {
    if (this.#openBlocks.pop() === undefined) throw new Error('end without a block');
  }

  box(title: string): void {
    if (this.#openBlocks.length > 0 || this.#items.length > 0)
      throw new Error(`misplaced box ${title}`);
    this.#openBlocks.push('box');
    this.#boxParticipants = [];
    this.#boxes.set(assertEscaped(title), this.#boxParticipants);
  }

  participant(name: string): void {
    if (this.#participants.includes(name)) throw new Error(`declared twice: ${name}`);
    if (this.#items.length > 0) throw new Error(`declared too late: ${name}`);
    this.#participants.push(name);
    if (this.#openBlocks.at(-1) === 'box') this.#boxParticipants.push(name);
  }

  par(title: string): void {
    assertEscaped(title);
    this.#openBlock('par');
    this.#branch = 0;
  }

  and(title: string): void {
    assertEscaped(title);
    if (this.#openBlocks.at(-1) !== 'par') throw new Error(`and outside a par: ${title}`);
    this.#branch += 1;
  }

  rect(): void {
    this.#openBlock('rect');
  }

  note(over: string, text: string): void {
    this.#assertDeclared(over);
    this.#items.push({ kind: 'note', over, text: decodeEntities(assertEscaped(text)) });
  }

  arrow({ from, head, to, text }: ArrowStatement): void {
    this.#assertDeclared(from);
    this.#assertDeclared(to);
    const branch = this.#openBlocks.at(-1) === 'par' ? this.#branch : null;
    this.#items.push({
      kind: 'arrow',
      branch,
      from,
      head,
      to,
      text: decodeEntities(assertEscaped(text)),
    });
  }

  #openBlock(block: 'par' | 'rect'): void {
    if (this.#openBlocks.includes('box')) throw new Error(`${block} in a box`);
    this.#openBlocks.push(block);
  }

  #assertDeclared(name: string): void {
    if (!this.#participants.includes(name)) throw new Error(`undeclared participant: ${name}`);
    if (this.#openBlocks.includes('box')) throw new Error(`${name} is drawn in a box`);
  }

  result(): Omit<ParsedDiagram, 'comments'> {
    if (this.#openBlocks.length > 0) throw new Error(`left open: ${this.#openBlocks.join(', ')}`);
    return { boxes: this.#boxes, participants: this.#participants, items: this.#items };
  }
}

function assertEscaped(text: string): string {
  if (!ESCAPED_TEXT.test(text)) throw new Error(`not escaped: ${text}`);
  const [word] = /\b(?:end|wrap|nowrap)\b/i.exec(text) ?? [];
  if (word !== undefined) throw new Error(`has the bare word ${word}: ${text}`);
  return text;
}

/** Decodes Mermaid's numeric entities, giving the text as it is displayed. */
const decodeEntities = (text: string): string =>
  text.replace(/#(\d+);/g, (_, code: string) => String.fromCharCode(Number(code)));
