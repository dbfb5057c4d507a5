/**
 * Generates a single declaration file for a module, including every type that its exports
 * reference.
 */
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { parseSync } from 'vite';
import { PROTOCOL_MUTATIONS } from '../../sim/aurora/settings/mutation-list.ts';
import { INTEGER_MAX_VALUES } from '../../sim/database/statements/column-type.ts';

interface AstNode {
  readonly type: string;
  readonly start: number;
  readonly end: number;
  readonly [key: string]: unknown;
}

/** The target of an import or re-export: a name in another file. */
interface ImportedName {
  readonly path: string;
  readonly name: string;
}

interface Declaration {
  readonly comment: string;
  readonly text: string;
  readonly uses: readonly string[];
}

/** A file's top-level declarations, imports and exported names. */
interface ParsedModule {
  readonly declarations: ReadonlyMap<string, Declaration>;
  readonly imports: ReadonlyMap<string, ImportedName>;
  readonly exported: readonly string[];
}

const isNode = (value: unknown): value is AstNode =>
  typeof value === 'object' && value !== null && 'type' in value;
const nodesIn = (value: unknown): readonly AstNode[] =>
  (Array.isArray(value) ? value : [value]).filter(isNode);
const nameOf = (node: unknown): string => (isNode(node) ? String(node['name']) : '');

/** For each kind of AST node that references a type, the field that holds the type's name. */
const TYPE_NAME_FIELDS: Readonly<Record<string, string>> = {
  TSTypeReference: 'typeName',
  TSTypeQuery: 'exprName',
  TSInterfaceHeritage: 'expression',
};

function referencedTypes(node: AstNode): readonly string[] {
  const key = TYPE_NAME_FIELDS[node.type];
  const direct = key === undefined ? [] : [nameOf(node[key])];
  return [...direct, ...Object.values(node).flatMap(nodesIn).flatMap(referencedTypes)];
}

/**
 * Returns a declaration's source text, without the body if it is a function, and the types that it
 * references.
 */
function toDeclaration(
  source: string,
  { body, ...declaration }: AstNode,
): Omit<Declaration, 'comment'> {
  if (declaration.type !== 'FunctionDeclaration' || !isNode(body))
    return {
      text: sourceTextOf(source, declaration),
      uses: referencedTypes({ ...declaration, body } as AstNode),
    };
  const text = `declare ${sourceTextOf(source, { ...declaration, end: body.start })};`;
  return { text, uses: referencedTypes(declaration as AstNode) };
}

const sourceTextOf = (source: string, { start, end }: Pick<AstNode, 'start' | 'end'>): string =>
  source.slice(start, end).trim();

const TRAILING_DOC_COMMENT = /\/\*\*(?:(?!\*\/).)*\*\/\s*$/s;

function declarationsIn(source: string, body: readonly AstNode[]): ParsedModule['declarations'] {
  const declarations = new Map<string, Declaration>();
  for (const [i, node] of body.entries()) {
    const exported = node['declaration'];
    const declaration = isNode(exported) ? exported : node;
    const before = source.slice(body[i - 1]?.end ?? 0, node.start);
    const [comment = ''] = TRAILING_DOC_COMMENT.exec(before) ?? [];
    const { text, uses } = toDeclaration(source, declaration);
    declarations.set(nameOf(declaration['id']), { comment, text, uses });
  }
  return declarations;
}

function importsIn(path: string, body: readonly AstNode[]): ParsedModule['imports'] {
  const imports = new Map<string, ImportedName>();
  for (const { source, specifiers } of body) {
    if (!isNode(source)) continue;
    const from = posix.join(posix.dirname(path), String(source['value']));
    for (const { local, imported, exported } of nodesIn(specifiers))
      imports.set(nameOf(exported ?? local), { path: from, name: nameOf(imported ?? local) });
  }
  return imports;
}

const exportsOf = ({ declaration, specifiers }: AstNode): readonly string[] => [
  ...nodesIn(declaration).map(({ id }) => nameOf(id)),
  ...nodesIn(specifiers).flatMap(({ exported }) => (exported ? [nameOf(exported)] : [])),
];

function parseModule(path: string): ParsedModule {
  const source = readFileSync(path, 'utf8');
  const body = parseSync(path, source).program.body as unknown as readonly AstNode[];
  return {
    declarations: declarationsIn(source, body),
    imports: importsIn(path, body),
    exported: body.flatMap(exportsOf),
  };
}

/** Collects declarations and everything that they reference, without duplicates. */
class DeclarationCollector {
  readonly collected = new Map<string, Declaration & { readonly path: string }>();
  readonly #modules = new Map<string, ParsedModule>();
  readonly #computed: Readonly<Record<string, string>>;

  constructor(computed: Readonly<Record<string, string>>) {
    this.#computed = computed;
  }

  add(path: string, name: string): void {
    const module = this.#modules.get(path) ?? parseModule(path);
    this.#modules.set(path, module);
    const imported = module.imports.get(name);
    const declaration = module.declarations.get(name);
    if (imported) this.add(imported.path, imported.name);
    // A name that is neither imported nor declared is a built-in type or a type parameter, and is
    // skipped.
    else if (declaration) this.#record(path, name, declaration);
  }

  #record(path: string, name: string, declaration: Declaration): void {
    const existing = this.collected.get(name);
    if (existing?.path === path) return;
    if (existing) throw new Error(`${existing.path} and ${path} both declare ${name}: rename one.`);
    const override = this.#computed[name];
    const { comment, text, uses } = override
      ? { ...declaration, text: `type ${name} = ${override};`, uses: [] }
      : declaration;
    if (/\btypeof /.test(text))
      throw new Error(`${name} of ${path} is computed from values: declare its type explicitly.`);
    this.collected.set(name, { path, comment, text, uses });
    for (const used of uses) this.add(path, used);
  }
}

/**
 * Returns the declaration file for the exports of `entry`. Types derived from values with `typeof`
 * cannot be copied, so `computed` must give the expanded text of each.
 */
function generateDeclarationFile(
  entry: string,
  computed: Readonly<Record<string, string>>,
): string {
  const collector = new DeclarationCollector(computed);
  const { exported } = parseModule(entry);
  for (const name of exported) collector.add(entry, name);
  const texts = [...collector.collected].map(
    ([name, { comment, text }]) => `${comment}${exported.includes(name) ? 'export ' : ''}${text}`,
  );
  return `${texts.join('\n\n')}\n\nexport {};\n`;
}

const oneOf = (names: readonly string[]): string => names.map((name) => `'${name}'`).join(' | ');

export const generatePackageDeclaration = (): string =>
  generateDeclarationFile('src/node/package/redoscope.ts', {
    MutationName: oneOf(PROTOCOL_MUTATIONS.map(({ id }) => id)),
    IntegerKind: oneOf(Object.keys(INTEGER_MAX_VALUES)),
  });
