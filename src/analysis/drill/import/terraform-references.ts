/**
 * Finds the cluster of a planned instance. A new cluster's `id` is unknown until the plan is applied,
 * so only the plan's `configuration` connects the two. It lists what each expression refers to, but
 * has neither the expression itself nor any local values.
 */
import { asList, asObject, asText, type JsonObject } from './json-fields.ts';

/** One part of an address or a reference, such as `db["shop"]`. The key is JSON text. */
interface Step {
  readonly name: string;
  readonly key: string | undefined;
}

/** The module calls that lead to a resource, followed by the resource itself. */
type Path = readonly Step[];

const parseSteps = (text: string): Path =>
  [...text.matchAll(/([^.[\]]+)(?:\[(\d+|"(?:[^"\\]|\\.)*")\])?/g)].map(([, name = '', key]) => ({
    name,
    key,
  }));

/** Drops the word "module" and the resource type, which precede each name. */
export const parseAddress = (address: string): Path =>
  parseSteps(address).filter((_, index) => index % 2 === 1);

/** A step without a key matches every instance of a `count` or `for_each`. */
const startsWith = (path: Path, prefix: Path): boolean =>
  prefix.every(
    ({ name, key }, i) => path[i]?.name === name && (key === undefined || path[i].key === key),
  );

const isInModule = (path: Path, module: Path): boolean =>
  path.length > module.length && startsWith(path, module);

const fieldAt = (value: unknown, ...keys: readonly string[]): unknown =>
  keys.reduce((parent, key) => asObject(parent)[key], value);

/** Terraform lists `a.b[0].id` together with `a.b[0]` and `a.b`. Only the longest is of use. */
function referencesOf(expression: unknown): readonly Path[] {
  const all = asList(fieldAt(expression, 'references')).flatMap((each) => asText(each) ?? []);
  const isPrefix = (text: string) =>
    all.some((other) => other.startsWith(`${text}.`) || other.startsWith(`${text}[`));
  return all.filter((text) => !isPrefix(text)).map(parseSteps);
}

const configOf = (plan: JsonObject, module: Path): unknown =>
  module.reduce(
    (parent, { name }) => fieldAt(parent, 'module_calls', name, 'module'),
    fieldAt(plan, 'configuration', 'root_module'),
  );

/** Follows an argument of a block through variables, outputs and `each.value` to the clusters. */
function traceArgument(
  plan: JsonObject,
  start: Path,
  resource: unknown,
  clusters: readonly Path[],
) {
  const visited = new Set<unknown>();
  const trace = (expression: unknown, module: Path, block?: unknown): readonly Path[] => {
    if (visited.has(expression)) return [];
    visited.add(expression);
    return referencesOf(expression).flatMap((reference) => follow(reference, module, block));
  };
  const follow = ([kind, step, output]: Path, module: Path, block: unknown): readonly Path[] => {
    if (step === undefined) return [];
    const target = [...module, step];
    switch (kind?.name) {
      case 'aws_rds_cluster':
        return clusters.filter((path) => path.length === target.length && startsWith(path, target));
      case 'each':
        return trace(fieldAt(block, 'for_each_expression'), module);
      case 'module': {
        const value = fieldAt(configOf(plan, target), 'outputs', output?.name ?? '', 'expression');
        const traced = trace(value, target);
        return traced.length > 0 ? traced : clusters.filter((path) => isInModule(path, target));
      }
      case 'var': {
        const parent = module.slice(0, -1);
        const call = fieldAt(configOf(plan, parent), 'module_calls', module.at(-1)?.name ?? '');
        return trace(fieldAt(call, 'expressions', step.name), parent, call);
      }
      default:
        return [];
    }
  };
  const expression = fieldAt(resource, 'expressions', 'cluster_identifier');
  return [...new Set(trace(expression, start, resource))];
}

/** Returns the key in `cluster[each.value.name]`, if `for_each` is a constant or a root variable. */
function keyFromEachValue(plan: JsonObject, instance: Path, resource: unknown): string | undefined {
  const forEach = fieldAt(resource, 'for_each_expression');
  const [[kind, variable] = []] = referencesOf(forEach);
  const items =
    kind?.name === 'var' && instance.length === 1
      ? fieldAt(plan, 'variables', variable?.name ?? '', 'value')
      : fieldAt(forEach, 'constant_value');
  const [, item] =
    Object.entries(asObject(items)).find(([key]) => JSON.stringify(key) === instance.at(-1)?.key) ??
    [];
  const use = referencesOf(fieldAt(resource, 'expressions', 'cluster_identifier')).find(
    ([first, second]) => first?.name === 'each' && second?.name === 'value',
  );
  return use && JSON.stringify(fieldAt(item, ...use.slice(2).map(({ name }) => name)));
}

/** Returns the position of the first key in which the paths differ, or -1. */
const varyingStep = ([first = [], ...others]: readonly Path[]): number =>
  first.findIndex(({ key }, i) => others.some((path) => path[i]?.key !== key));

/** Returns the instance's key, if its block or a module around it repeats over exactly `keys`. */
function keyInCommon(instance: Path, instances: readonly Path[], keys: ReadonlySet<unknown>) {
  return instance.find(({ key }, i) => {
    const block = instance.map((step, j) => (j < i ? step : { ...step, key: undefined }));
    const own = new Set(instances.filter((path) => startsWith(path, block)).map((p) => p[i]?.key));
    return key !== undefined && own.size === keys.size && [...own].every((each) => keys.has(each));
  })?.key;
}

/**
 * Returns those of `clusters` that the instance may belong to. `isInferred` is true if the choice
 * rests on a shared key or module instead of on a reference.
 */
export function findPlannedClusters(
  plan: JsonObject,
  instance: Path,
  instances: readonly Path[],
  clusters: readonly Path[],
): { readonly matches: readonly Path[]; readonly isInferred: boolean } {
  const module = instance.slice(0, -1);
  const resource = asList(fieldAt(configOf(plan, module), 'resources')).find(
    (each) => fieldAt(each, 'address') === `aws_rds_cluster_instance.${instance.at(-1)?.name}`,
  );
  const traced = traceArgument(plan, module, resource, clusters);
  if (traced.length === 1) return { matches: traced, isInferred: false };
  const nearby = clusters.filter((path) => isInModule(path, module));
  const candidates = [traced, nearby].find(({ length }) => length > 0) ?? clusters;
  const step = varyingStep(candidates);
  const key =
    keyFromEachValue(plan, instance, resource) ??
    keyInCommon(instance, instances, new Set(candidates.map((path) => path[step]?.key)));
  const keyed = candidates.filter((path) => key !== undefined && path[step]?.key === key);
  return { matches: keyed.length === 1 ? keyed : candidates, isInferred: true };
}
