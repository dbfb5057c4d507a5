import { describe, expect, it } from 'vitest';
import { listFindings } from '../findings.ts';
import { listUndecided } from '../undecided.ts';
import { importAll, importOne, tryImport, verdictOf } from './import.testkit.ts';

const [C, I] = ['aws_rds_cluster', 'aws_rds_cluster_instance'];
const engine = 'aurora-mysql';
const cluster = (address: string, cluster_identifier?: string, more = {}) => ({
  address,
  type: C,
  values: { cluster_identifier, engine, ...more },
});
const instance = (address: string, identifier?: string, more = {}) => ({
  address,
  type: I,
  values: { identifier, engine, instance_class: 'db.r6g.large', promotion_tier: 0, ...more },
});
const refer = (...references: string[]) => ({ references });
const block = (name: string, references: string[], more = {}) => ({
  address: `${I}.${name}`,
  expressions: { cluster_identifier: { references } },
  ...more,
});
const state = (...resources: object[]) => ({
  format_version: '1.0',
  values: { root_module: { resources } },
});
const plan = (resources: object[], root_module = {}, more = {}) => ({
  planned_values: { root_module: { child_modules: [{ resources }] } },
  configuration: { root_module },
  ...more,
});

/** Returns two clusters and their instances, from addresses in which # stands for each key. */
const pair = (clusterAt: string, instanceAt: string, keys = ['a', 'b']) =>
  ['blog', 'shop'].flatMap((name, i) => [
    cluster(clusterAt.replace('#', `${keys[i]}`), name),
    instance(instanceAt.replace('#', `${keys[i]}`), `${name}-1`),
  ]);
const both = <Value>(create: (key: string) => Value) => ['a', 'b'].map(create);
const calls = (create: (key: string) => object, prefix = '') =>
  Object.fromEntries(both((key) => [prefix + key, create(key)]));
const moduleOf = (...references: string[]) => ({ module: { resources: [block('i', references)] } });
const direct = { resources: both((key) => block(key, [`${C}.${key}.id`, `${C}.${key}`])) };

describe('a plan of two new clusters', () => {
  it.each([
    ['direct references', plan(pair(`${C}.#`, `${I}.#`), direct)],
    [
      'count',
      plan(pair(`${C}.c[#]`, `${I}.i[#]`, ['0', '1']), {
        resources: [block('i', [`${C}.c`, 'count.index'])],
      }),
    ],
    [
      'literal keys',
      plan(pair(`${C}.c["#.]"]`, `${I}.#`), {
        resources: both((key) => block(key, [`${C}.c["${key}.]"].id`, `${C}.c`])),
      }),
    ],
    [
      'for_each',
      plan(pair(`${C}.c["#"]`, `${I}.i["#"]`), {
        resources: [block('i', ['each.value.id'], { for_each_expression: refer(`${C}.c`) })],
      }),
    ],
    [
      'a key from a variable',
      plan(
        pair(`${C}.c["#"]`, `${I}.i["#1"]`),
        {
          resources: [
            block('i', [`${C}.c`, 'each.value.of', 'each.value'], {
              for_each_expression: refer('var.all'),
            }),
          ],
        },
        { variables: { all: { value: { a1: { of: 'a' }, b1: { of: 'b' } } } } },
      ),
    ],
    [
      'nested modules',
      plan(pair(`module.app["#"].module.db.${C}.c[0]`, `module.app["#"].module.db.${I}.i["one"]`), {
        module_calls: { app: { module: { module_calls: { db: moduleOf(`${C}.c[0].id`) } } } },
      }),
    ],
    [
      'outputs and variables',
      plan(pair(`module.#.${C}.c`, `module.for_#.${I}.i`), {
        module_calls: {
          ...calls(() => ({ module: { outputs: { id: { expression: refer(`${C}.c.id`) } } } })),
          ...calls(
            (key) => ({ ...moduleOf('var.of'), expressions: { of: refer(`module.${key}.id`) } }),
            'for_',
          ),
        },
      }),
    ],
    [
      'a local in a module',
      plan(pair(`module.#.${C}.c`, `module.#.${I}.i`), {
        module_calls: calls(() => moduleOf('local.id')),
      }),
    ],
  ])('keeps them apart, given %s', (_, input) => {
    expect(
      importAll(input).map((each) => [each.names.cluster, each.names.instances, verdictOf(each)]),
    ).toEqual([
      ['blog', { W: 'blog-1' }, ['single-instance']],
      ['shop', { W: 'shop-1' }, ['single-instance']],
    ]);
  });

  it.each([undefined, 'same'])('goes by their addresses if both are named %s', (name) => {
    const resources = both((key) => [cluster(`${C}.${key}`, name), instance(`${I}.${key}`)]).flat();
    const clusters = importAll(plan(resources, direct));
    expect(clusters.map(({ names }) => names.cluster)).toEqual([`${C}.a`, `${C}.b`]);
    expect(clusters.flatMap((each) => listFindings(each))[0]?.fix.command).toContain(
      'CLUSTER_IDENTIFIER',
    );
  });

  it.each([
    [
      'locals',
      plan(pair(`${C}.#`, `${I}.#`), { resources: both((key) => block(key, ['local.id'])) }),
    ],
    [
      'a computed index',
      plan([...pair(`${C}.c[#]`, `${I}.i[#]`, ['0', '1']), instance(`${I}.i[2]`)], {
        resources: [block('i', [`${C}.c`, 'count.index'])],
      }),
    ],
  ])('is refused, given %s', (_, input) => {
    expect(tryImport(input)).toMatchObject({
      problem: expect.stringContaining('which cluster each instance'),
    });
  });
});

describe('an existing cluster', () => {
  const shop = cluster(`${C}.c`, 'shop', { cluster_members: ['shop-a', 'shop-b'] });
  const member = (zone: string) =>
    instance(`${I}.${zone}`, `shop-${zone}`, {
      cluster_identifier: 'shop',
      writer: zone === 'a',
      availability_zone: `eu-west-1${zone}`,
    });
  const [writer, reader] = [member('a'), member('b')];
  const deleting = ({ values }: typeof writer) => ({
    resource_changes: [{ type: I, change: { actions: ['delete'], before: values } }],
  });
  const UNDECIDED = ['single-instance?', 'one-zone?', 'smaller-first-in-line?'];
  const empty = cluster(`${C}.c`, 'shop', { cluster_members: [] });

  it.each([
    [
      'a data source',
      state(shop, writer, reader, {
        ...instance('data.aws_db_instance.x'),
        type: 'aws_db_instance',
        mode: 'data',
      }),
      [],
    ],
    ['outdated members', state(empty, writer, reader), []],
    ['an unchanged plan', plan([shop, writer, reader]), []],
    ['an auto-scaled reader', state(shop, writer), UNDECIDED],
    ['a cluster that is managed elsewhere', state(writer), UNDECIDED],
    ['a targeted plan', plan([empty, writer], {}, { complete: false }), UNDECIDED],
    [
      'a deposed reader',
      state(empty, writer, { ...reader, deposed_key: 'x' }),
      ['single-instance'],
    ],
    ['a deleted reader', plan([shop, writer], {}, deleting(reader)), ['single-instance']],
    ['a deleted writer', plan([shop, reader], {}, deleting(writer)), ['single-instance']],
  ])('is judged correctly, given %s', (_, input, verdict) => {
    expect(verdictOf(importOne(input))).toEqual(verdict);
  });

  it('has no known zone for a reader that is being replaced', () => {
    const replacement = instance(`${I}.b`, 'shop-b', { cluster_identifier: 'shop' });
    expect(
      listUndecided(importOne(plan([shop, writer, replacement], {}, deleting(reader))))[0],
    ).toMatchObject({ id: 'one-zone', needs: [expect.stringContaining('Apply the plan')] });
  });

  it('is the same in a state file', () => {
    const resources = [shop, writer, reader].map(({ type, values }) => ({
      type,
      instances: [{ attributes: values }],
    }));
    expect(importOne({ terraform_version: '1.11.4', resources })).toEqual(
      importOne(state(shop, writer, reader)),
    );
  });

  it.each([
    plan([], {}, { format_version: '1.2', prior_state: state(shop, writer) }),
    { '@module': 'terraform.ui' },
    Buffer.from('PK\x03\x04\x14\0tfplan'),
  ])('is not found in a destroy plan, a log or a binary plan (%#)', (input) => {
    expect(tryImport(input)).toMatchObject({
      problem: expect.stringContaining('terraform show -json'),
    });
  });
});
