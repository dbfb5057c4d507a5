/**
 * Runs one set of test stages and prints a summary. An npm script cannot overlap commands on Windows.
 *
 * Runs that name the same file in TEST_RESULTS_FILE count as one: the last one's summary and exit
 * status cover them all.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { executeStage } from './runner/execute.ts';
import { runStages } from './runner/schedule.ts';
import { TEST_SETS } from './runner/sets.ts';
import type { Stage, StageResult } from './runner/stage.ts';
import { formatResult, formatSummary, hasPassed } from './runner/summary.ts';

const [setName = '', ...args] = process.argv.slice(2);
const stages = TEST_SETS[setName]?.(args);
if (!stages) throw new Error(`Choose a set of tests: ${Object.keys(TEST_SETS).join(', ')}.`);

const resultsPath = process.env['TEST_RESULTS_FILE'];
const earlier: { results: StageResult[]; seconds: number } =
  resultsPath && existsSync(resultsPath)
    ? JSON.parse(readFileSync(resultsPath, 'utf8'))
    : { results: [], seconds: 0 };

async function executeAndLog(stage: Stage): Promise<StageResult> {
  console.log(`Starting: ${stage.name}`);
  const result = await executeStage(stage, console.log);
  console.log(formatResult(result));
  return result;
}

const results = [...earlier.results, ...(await runStages(stages, executeAndLog, earlier.results))];
const seconds = earlier.seconds + process.uptime();
if (resultsPath) writeFileSync(resultsPath, JSON.stringify({ results, seconds }));
console.log(`\n${formatSummary(results, seconds)}`);
process.exitCode = hasPassed(results) ? 0 : 1;
