/** Generates a small table and statements on it from a seed. */
import { COLLATIONS, TYPE_SAMPLES, type TypeSample, WORD_GROUPS } from './columns.testkit.ts';

interface Column extends TypeSample {
  readonly name: string;
  readonly values: readonly string[];
}

const COMPARISONS = ['=', '=', '=', '<>', '<', '<=', '>', '>=', '<=>'];
const OPERANDS = [
  '1',
  '2',
  '3',
  '10',
  '7',
  '0',
  '-2',
  '0.1',
  '1.5',
  '1000000007',
  '9007199254740991',
  "'2'",
  '1e1',
];

class CaseGenerator {
  #state: number;
  readonly #words: readonly string[];
  readonly #columns: Column[] = [];
  #hasCounter = false;
  #hasUniqueKey = false;
  #hasWideKey = false;
  #lastId = 0;

  constructor(seed: number) {
    this.#state = seed;
    this.#words = this.#pick(WORD_GROUPS);
  }

  #below(count: number): number {
    this.#state = (this.#state + 0x9e3779b9) | 0;
    const mixed = Math.imul(this.#state ^ (this.#state >>> 16), 0x21f0aaad);
    const bits = Math.imul(mixed ^ (mixed >>> 15), 0x735a2d97);
    return ((bits ^ (bits >>> 15)) >>> 0) % count;
  }

  #pick<T>(items: readonly T[]): T {
    return items[this.#below(items.length)]!;
  }

  #oneIn(count: number, text: string | (() => string), otherwise = ''): string {
    if (this.#below(count) > 0) return otherwise;
    return typeof text === 'string' ? text : text();
  }

  #several(min: number, max: number, make: () => string): string {
    return Array.from({ length: min + this.#below(max - min + 1) }, make).join(', ');
  }

  /** Mostly a value of the column's own kind. */
  #literal({ values }: Column): string {
    return this.#pick(
      this.#below(14) > 0 ? values : (this.#pick(TYPE_SAMPLES).values ?? this.#words),
    );
  }

  #defineColumn(name: string, isKey = false): string {
    const sample = this.#pick(TYPE_SAMPLES.filter(({ canBeKey }) => canBeKey || !isKey));
    const column = { ...sample, name, values: sample.values ?? this.#words };
    this.#columns.push(column);
    const type = this.#pick(sample.types);
    const collation = /^(?:VARCHAR|CHAR|ENUM|SET|\w*TEXT)/.test(type)
      ? this.#oneIn(4, () => ` ${this.#pick([...COLLATIONS, 'BINARY'])}`)
      : '';
    if (isKey) return `${name} ${type}${collation} PRIMARY KEY`;
    const value = /TEXT|BLOB|JSON/.test(type)
      ? ''
      : this.#oneIn(8, () => ` DEFAULT ${this.#pick(column.values)}`);
    const unique = sample.canBeKey ? this.#oneIn(5, ' UNIQUE') : '';
    this.#hasUniqueKey ||= unique !== '';
    const check = this.#oneIn(12, () => ` CHECK (${this.#predicate(column, [column])})`);
    return `${name} ${type}${collation}${this.#oneIn(8, ' NOT NULL')}${value}${unique}${check}`;
  }

  #createTable(): string {
    const hasIntegerKey = this.#below(4) > 0;
    this.#hasCounter = hasIntegerKey && this.#below(3) === 0;
    if (hasIntegerKey)
      this.#columns.push({
        name: 'id',
        types: [],
        values: ['1', '2', '3', '4', '6', '2.5', "'3'"],
        isNumber: true,
      });
    const key = hasIntegerKey
      ? `id INT${this.#hasCounter ? ' AUTO_INCREMENT' : ''} PRIMARY KEY`
      : this.#defineColumn('id', true);
    const others = ['a', 'b', 'c']
      .slice(0, 1 + this.#below(3))
      .map((name) => this.#defineColumn(name));
    const keyed = this.#columns.slice(1).filter(({ canBeKey }) => canBeKey);
    // MySQL's own index on a prefix misses a row if a letter in it counts as two.
    const canCut = !/[Æß]/.test(`${this.#words}`);
    const parts = keyed.map(
      ({ name, values }) => name + (values === this.#words && canCut ? this.#oneIn(2, '(3)') : ''),
    );
    const unique = parts.length > 0 ? this.#oneIn(6, `, UNIQUE k (${parts.join(', ')})`) : '';
    this.#hasUniqueKey ||= unique !== '';
    this.#hasWideKey = unique !== '' && parts.length > 1;
    return `CREATE TABLE t (${[key, ...others].join(', ')}${unique})${this.#oneIn(3, () => ` ${this.#pick(COLLATIONS)}`)}`;
  }

  #arithmetic(column: Column, columns: readonly Column[], depth = 0): string {
    const left =
      depth < 2
        ? this.#oneIn(4, () => `(${this.#arithmetic(column, columns, depth + 1)})`, column.name)
        : column.name;
    const right = this.#oneIn(4, () => this.#pick(columns).name, this.#pick(OPERANDS));
    const operator = this.#pick(['+', '+', '-', '-', '*', '*', '/', '/', '%', 'DIV']);
    return this.#below(5) > 0
      ? `${left} ${operator} ${right}`
      : `${right} ${operator} ${this.#oneIn(4, '-')}${left}`;
  }

  #predicate(column: Column, columns: readonly Column[]): string {
    const { name } = column;
    const [not, operator, literal] = [
      this.#oneIn(4, 'NOT '),
      this.#pick(COMPARISONS),
      this.#literal(column),
    ];
    const compare = () => `${name} ${operator} ${literal}`;
    const calculate = () =>
      `${this.#arithmetic(column, columns)} ${operator} ${this.#pick(OPERANDS)}`;
    const like = () => `${name} ${not}LIKE ${this.#pattern(column)}`;
    return this.#pick([
      compare,
      compare,
      compare,
      compare,
      column.isNumber ? calculate : like,
      column.isNumber ? calculate : like,
      this.#pick([calculate, like, () => name, () => `${name} IS ${not}TRUE`]),
      () => `${name} ${operator} ${this.#pick(['0', '7', '9.5', '49.5', '100'])}`,
      () => `${literal} ${operator} ${name}`,
      () => `${name} ${not}IN (${this.#several(1, 3, () => this.#literal(column))})`,
      () => `${name} ${not}BETWEEN ${literal} AND ${this.#literal(column)}`,
      () => `${name} IS ${not}NULL`,
      () => `${name} ${operator} ${this.#pick(columns).name}`,
    ])();
  }

  #pattern(column: Column): string {
    const letters = [...this.#pick(column.values).replace(/['\\]/g, '')];
    const at = this.#below(letters.length + 1);
    const [head, tail] = [letters.slice(0, at).join(''), letters.slice(at + 1).join('')];
    return `'${this.#pick([`${head}%`, `%${tail}`, `${head}_${tail}`, letters.join(''), `%${letters[at] ?? ''}%`, `${head}\\_%`])}'`;
  }

  #condition(depth = 0): string {
    if (depth > 1 || this.#below(4) > 0)
      return this.#predicate(this.#pick(this.#columns), this.#columns);
    const both = `${this.#condition(depth + 1)} ${this.#pick(['AND', 'OR'])} ${this.#condition(depth + 1)}`;
    return this.#pick([both, `(${both})`, `NOT (${both})`]);
  }

  /** The key makes the order complete. */
  #order(): string {
    const direction = () => this.#oneIn(3, ' DESC');
    return `ORDER BY ${this.#oneIn(4, '', `${this.#pick(this.#columns).name}${direction()}, `)}id${direction()}`;
  }

  #assignment(isUpsert = false): string {
    const column = this.#pick(this.#columns.slice(1));
    const literal = () => this.#literal(column);
    const source = this.#pick(this.#columns);
    return `${column.name} = ${this.#pick([
      literal,
      literal,
      column.isNumber ? () => this.#arithmetic(column, this.#columns) : literal,
      column.isNumber ? () => this.#arithmetic(source, this.#columns) : literal,
      () => (isUpsert ? `VALUES(${column.name})` : source.name),
      () => this.#pick(['NULL', 'DEFAULT', `${source.name} + 0`]),
    ])()}`;
  }

  #row(): string {
    const [key, ...others] = this.#columns;
    const id = key?.types.length
      ? this.#literal(key)
      : this.#oneIn(6, `${1 + this.#below(30)}`, `${++this.#lastId}`);
    const values = others.map((column) =>
      this.#oneIn(12, this.#pick(['NULL', 'DEFAULT']), this.#literal(column)),
    );
    return `(${[this.#hasCounter ? this.#oneIn(4, id, 'NULL') : id, ...values].join(', ')})`;
  }

  #insert(): string {
    const rows = `INTO t (${this.#columns.map(({ name }) => name).join(', ')}) VALUES ${this.#several(1, 1 + this.#below(3), () => this.#row())}`;
    const plain = `INSERT ${rows}`;
    return this.#pick([
      plain,
      plain,
      plain,
      `INSERT IGNORE ${rows}`,
      `REPLACE ${rows}`,
      `${plain} ON DUPLICATE KEY UPDATE ${this.#assignment(true)}`,
    ]);
  }

  #statement(): string {
    // Reading an index of several columns changes which of two equal spellings comes first.
    const { name } = this.#pick(this.#hasWideKey ? this.#columns.slice(0, 1) : this.#columns);
    const where = `WHERE ${this.#condition()}`;
    const select = () => `SELECT * FROM t ${where}${this.#oneIn(8, ' FOR UPDATE')}`;
    const limit = () => this.#oneIn(3, ` LIMIT ${1 + this.#below(3)}`);
    const aggregate = `${this.#pick(['MIN', 'MAX', 'COUNT', 'SUM', 'AVG'])}(${this.#oneIn(4, 'DISTINCT ')}${name})`;
    return this.#pick([
      select,
      select,
      select,
      select,
      () =>
        `SELECT * FROM t ${this.#oneIn(3, `${where} `)}${this.#order()}${limit()}${this.#oneIn(8, ' FOR UPDATE')}`,
      () => `SELECT DISTINCT ${name} FROM t${this.#oneIn(2, ` ORDER BY ${name}`)}`,
      () => `SELECT ${aggregate} FROM t${this.#oneIn(4, ` ${where}`)}`,
      () =>
        `UPDATE t SET ${this.#several(1, 2, () => this.#assignment())} ${where} ${this.#order()}${limit()}`,
      // Whether a unique value is still taken depends on the order of the rows.
      () =>
        `UPDATE t SET ${this.#assignment()} ${where}${this.#hasUniqueKey ? ' ORDER BY id' : ''}`,
      () => `DELETE FROM t ${where}${this.#oneIn(2, () => ` ${this.#order()} LIMIT 1`)}`,
      () => this.#insert(),
      () => this.#insert(),
      () =>
        this.#pick([
          'SELECT LAST_INSERT_ID()',
          `SELECT ${this.#arithmetic({ name: this.#pick(OPERANDS), types: [], values: [] }, [{ name: '3', types: [], values: [] }])}`,
          `SELECT COUNT(*) FROM t WHERE "${name}" = ${this.#pick(this.#words)}`,
        ]),
    ])();
  }

  generate(): readonly string[] {
    const all = [
      `CREATE DATABASE d${this.#oneIn(5, () => ` ${this.#pick(COLLATIONS)}`)}`,
      'USE d',
      this.#createTable(),
    ];
    for (let i = 0; i < 8; i++) all.push(this.#insert());
    if (this.#below(3) === 0) {
      all.push(`ALTER TABLE t ADD COLUMN ${this.#defineColumn('n')}`);
      for (let i = 0; i < 3; i++) all.push(this.#insert());
    }
    for (let i = 0; i < 14; i++) all.push(this.#statement());
    return all;
  }
}

export const generateCase = (seed: number): readonly string[] => new CaseGenerator(seed).generate();
