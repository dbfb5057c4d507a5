/** Writes the declaration of a module as one text, with every type that it leads to. */
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { parseSync } from 'vite';

interface Node {
  readonly type: string;
  readonly start: number;
  readonly end: number;
  readonly [key: string]: unknown;
}

/** A name in another file: what an import or a re-export leads to. */
interface Elsewhere {
  readonly path: string;
  readonly name: string;
}

interface Declaration {
  readonly comment: string;
  readonly text: string;
  readonly uses: readonly string[];
}

/** What a file declares at its top, and where its other names come from. */
interface Module {
  readonly declarations: ReadonlyMap<string, Declaration>;
  readonly others: ReadonlyMap<string, Elsewhere>;
  readonly exported: readonly string[];
}

const isNode = (value: unknown): value is Node =>
  typeof value === 'object' && value !== null && 'type' in value;
const nodesIn = (value: unknown): readonly Node[] =>
  (Array.isArray(value) ? value : [value]).filter(isNode);
const nameOf = (node: unknown): string => (isNode(node) ? String(node['name']) : '');

/** Where a type names another. */
const NAMING: Readonly<Record<string, string>> = {
  TSTypeReference: 'typeName',
  TSTypeQuery: 'exprName',
  TSInterfaceHeritage: 'expression',
};

function usedIn(node: Node): readonly string[] {
  const key = NAMING[node.type];
  const direct = key === undefined ? [] : [nameOf(node[key])];
  return [...direct, ...Object.values(node).flatMap(nodesIn).flatMap(usedIn)];
}

/** A declaration as its text, without what it does, and the types that it names. */
function declared(source: string, { body, ...declaration }: Node): Omit<Declaration, 'comment'> {
  if (declaration.type !== 'FunctionDeclaration' || !isNode(body))
    return { text: textOf(source, declaration), uses: usedIn({ ...declaration, body } as Node) };
  const text = `declare ${textOf(source, { ...declaration, end: body.start })};`;
  return { text, uses: usedIn(declaration as Node) };
}

const textOf = (source: string, { start, end }: Pick<Node, 'start' | 'end'>): string =>
  source.slice(start, end).trim();

const DOCUMENTATION = /\/\*\*(?:(?!\*\/).)*\*\/\s*$/s;

function declarationsIn(source: string, body: readonly Node[]): Module['declarations'] {
  const own = new Map<string, Declaration>();
  for (const [i, node] of body.entries()) {
    const exported = node['declaration'];
    const declaration = isNode(exported) ? exported : node;
    const before = source.slice(body[i - 1]?.end ?? 0, node.start);
    const [comment = ''] = DOCUMENTATION.exec(before) ?? [];
    const { text, uses } = declared(source, declaration);
    own.set(nameOf(declaration['id']), { comment, text, uses });
  }
  return own;
}

function importsIn(path: string, body: readonly Node[]): Module['others'] {
  const others = new Map<string, Elsewhere>();
  for (const { source, specifiers } of body) {
    if (!isNode(source)) continue;
    const from = posix.join(posix.dirname(path), String(source['value']));
    for (const { local, imported, exported } of nodesIn(specifiers))
      others.set(nameOf(exported ?? local), { path: from, name: nameOf(imported ?? local) });
  }
  return others;
}

const exportsOf = ({ declaration, specifiers }: Node): readonly string[] => [
  ...nodesIn(declaration).map(({ id }) => nameOf(id)),
  ...nodesIn(specifiers).flatMap(({ exported }) => (exported ? [nameOf(exported)] : [])),
];

function read(path: string): Module {
  const source = readFileSync(path, 'utf8');
  const body = parseSync(path, source).program.body as unknown as readonly Node[];
  return {
    declarations: declarationsIn(source, body),
    others: importsIn(path, body),
    exported: body.flatMap(exportsOf),
  };
}

/** Every declaration that names lead to, each once. */
class Collected {
  readonly found = new Map<string, Declaration & { readonly path: string }>();
  readonly #modules = new Map<string, Module>();
  readonly #computed: Readonly<Record<string, string>>;

  constructor(computed: Readonly<Record<string, string>>) {
    this.#computed = computed;
  }

  add(path: string, name: string): void {
    const module = this.#modules.get(path) ?? read(path);
    this.#modules.set(path, module);
    const elsewhere = module.others.get(name);
    const declaration = module.declarations.get(name);
    if (elsewhere) this.add(elsewhere.path, elsewhere.name);
    // What is declared nowhere is the language's own, or a parameter.
    else if (declaration) this.#keep(path, name, declaration);
  }

  #keep(path: string, name: string, declaration: Declaration): void {
    const existing = this.found.get(name);
    if (existing?.path === path) return;
    if (existing) throw new Error(`${existing.path} and ${path} both declare ${name}: rename one.`);
    const override = this.#computed[name];
    const { comment, text, uses } = override
      ? { ...declaration, text: `type ${name} = ${override};`, uses: [] }
      : declaration;
    if (/\btypeof /.test(text))
      throw new Error(`${name} of ${path} is computed from values: say what it comes to.`);
    this.found.set(name, { path, comment, text, uses });
    for (const used of uses) this.add(path, used);
  }
}

/** All that a module exports, declared. Types that are computed from values are given, as they are to be written. */
export function declarationOf(entry: string, computed: Readonly<Record<string, string>>): string {
  const collected = new Collected(computed);
  const { exported } = read(entry);
  for (const name of exported) collected.add(entry, name);
  const texts = [...collected.found].map(
    ([name, { comment, text }]) => `${comment}${exported.includes(name) ? 'export ' : ''}${text}`,
  );
  return `${texts.join('\n\n')}\n\nexport {};\n`;
}
