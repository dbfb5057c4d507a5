import assert from 'node:assert/strict';
import type { CodeSample } from '../../src/lessons/incidents/incident.ts';
import type { Program } from './client.ts';
import type { Scenario } from './scenarios.ts';

/** A scenario that runs twice: with the sample's exact text, and with `unfixed` in its place. */
export interface DriverCase {
  readonly sample: CodeSample;
  readonly unfixed: string;
  /** The client that hosts the sample. Plain SQL needs none. */
  readonly program?: Program;
  /** Surrounds the code with what the program needs in order to call it. */
  readonly wrap?: (code: string) => string;
  readonly scenario: Scenario;
}

/** Returns a sample's code with one part replaced. Throws if the sample lacks that part. */
export function replaceIn(
  { tool, code }: CodeSample,
  text: string | RegExp,
  replacement = '',
): string {
  const changed = code.replace(text, replacement);
  assert.notEqual(changed, code, `The sample "${tool}" does not contain ${text}.`);
  return changed;
}
