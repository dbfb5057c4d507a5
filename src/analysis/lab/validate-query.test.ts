import { expect, it } from 'vitest';
import { validateExperimentQuery } from './validate-query.ts';

it.each([
  'rules',
  'rules?of=4/6,3/4,full-tail,mysql&runs=100000&fails=by-hand&node=0&disk=kept&show=waits',
  'quorum?node=30d&groups=13108&show=data',
  'broken?rule=three-writes',
  'recovery?seeds=1',
  'throughput?',
])('accepts %s', (text) => expect(validateExperimentQuery(text)).toEqual([]));

it.each([
  ['quorum?node=45d', '"node" must be one of 30d, 90d, 180d, 1y, 2y, 5y, 10y, 30y, not "45d".'],
  [
    'rules?of=3/5',
    '"of" must be up to 4 rules from 4/6, 3/4, 2/3, 6/6, full-tail, mysql, not "3/5".',
  ],
  ['rules?of=4/6,3/4,2/3,6/6,mysql', 'must be up to 4 rules from'],
  ['rules?runs=5', '"runs" must be a whole number from 20 to 100000, not "5".'],
  ['rules?node=3s', 'not "3s"'],
  [
    'rules?nodes=3000',
    '"rules" has no setting "nodes". Its settings are of, runs, ms, after, load, node,',
  ],
  ['rules?constructor=1', 'has no setting "constructor"'],
  ['rules?runs', '"runs" is not a valid setting. Use name=value.'],
  ['rules?runs=20?ms=10', 'is not a valid setting'],
  ['broken?rule=three', '"rule" must be one of '],
  ['recovery?seeds=7', '"seeds" must be one of 3, '],
  ['quorums', 'The Lab has no experiment named "quorums"'],
])('reports the error in %s', (text, part) => {
  expect(validateExperimentQuery(text)).toEqual([expect.stringContaining(part)]);
});
