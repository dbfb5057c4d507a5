import { describe, expect, it } from 'vitest';
import type { Result } from '../../../sim/engine/result.ts';
import { describeCluster, importOne } from './import.testkit.ts';
import { readAwsOutput } from './read-output.ts';
import { addOutputs, importReceived, NO_OUTPUTS } from './received-outputs.ts';

function unwrap<Value>(result: Result<Value>): Value {
  if (!result.ok) throw new Error(result.problem);
  return result.value;
}

const read = (output: unknown) => unwrap(readAwsOutput(JSON.stringify(output)));
const receive = (...outputs: readonly unknown[]) =>
  outputs.map(read).reduce((all, input) => unwrap(addOutputs(all, [input])), NO_OUTPUTS);
const clustersOf = (...outputs: readonly unknown[]) =>
  unwrap(importReceived(receive(...outputs))).clusters;

const [clusters, instances] = describeCluster(['a 1 r6g.xlarge', 'b 0 r6g.large', 'c 1 r6g.large']);

describe('received outputs', () => {
  it('give the same cluster in either order, or together', () => {
    const expected = [importOne(clusters, instances)];
    expect(clustersOf(clusters, instances)).toEqual(expected);
    expect(clustersOf(instances, clusters)).toEqual(expected);
    expect(clustersOf([clusters, instances])).toEqual(expected);
  });

  it('are sorted by command, so that one can be cleared', () => {
    const both = receive([clusters, instances]);
    expect({ ...both, instances: [] }).toEqual(receive(clusters));
    expect({ ...both, clusters: [] }).toEqual(receive(instances));
  });

  it('are replaced by a newer output of the same cluster', () => {
    const newer = describeCluster(['a 1 r6g.xlarge', 'b 2 r6g.large']);
    expect(clustersOf(clusters, instances, ...newer)).toEqual([importOne(...newer)]);
  });

  it('are kept beside the output of another cluster, or another page of the same', () => {
    const other = describeCluster(['a 1 r6g.large'], {}, 'wiki');
    const names = clustersOf(clusters, instances, other).map((each) => each.names.cluster);
    expect(names).toEqual(['shop', 'wiki']);
    expect(clustersOf(clusters, ...instances.DBInstances)).toEqual([
      importOne(clusters, instances),
    ]);
  });

  it('are kept when the last page of a list follows the first', () => {
    const [first, ...rest] = instances.DBInstances;
    const pages = [{ DBInstances: [first], NextToken: 'x' }, { DBInstances: rest }];
    expect(clustersOf(clusters, ...pages)).toEqual([importOne(clusters, instances)]);
    expect(clustersOf(...pages)).toEqual([importOne(instances)]);
    expect(clustersOf(...pages.toReversed())).toEqual([importOne(instances)]);
  });

  it('are kept beside a cluster of the same name in another region', () => {
    const other = JSON.parse(JSON.stringify(instances).replaceAll('us-east', 'eu-west'));
    expect(clustersOf(instances, other).map(({ names }) => names.region)).toEqual([
      'eu-west-1',
      'us-east-1',
    ]);
  });

  it.each([
    [{ DBInstanceIdentifier: 'db', DBInstanceClass: 'db.m5.large', Engine: 'mysql' }, 'not Aurora'],
    [{ DBInstances: [] }, 'lists no databases'],
  ])('refuse %j, whether or not it is the first', (output, cause) => {
    for (const received of [NO_OUTPUTS, receive(clusters)])
      expect(addOutputs(received, [read(output)])).toMatchObject({
        ok: false,
        problem: expect.stringContaining(cause),
      });
  });
});
