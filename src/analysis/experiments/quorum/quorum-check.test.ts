import { expect, it } from 'vitest';
import { quorumCheck } from './quorum-check.ts';
import { QUORUM_EXPERIMENT } from './quorum-experiment.ts';
import { quorumReport } from './quorum-report.ts';
import { failureTimesFromParams, readQuorum } from './quorum-settings.ts';

it('agrees with the simulation of the same failures, and not with that of others', () => {
  const usual = failureTimesFromParams(readQuorum(new Map()));
  const { begin, add, carryOut } = QUORUM_EXPERIMENT;
  const samples = add(begin(usual), carryOut(usual, 1, 40));
  const slower = { ...usual, repairUs: 2 * usual.repairUs };
  expect(quorumCheck(quorumReport(usual, 6_400, samples)).verdict).toBe('agrees');
  expect(quorumCheck(quorumReport(slower, 6_400, samples)).verdict).toBe('differs');
  expect(quorumCheck(quorumReport(usual, 6_400, [])).verdict).toBe('none');
});
