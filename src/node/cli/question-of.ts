import type { EngineVersion } from '../../sim/aurora/settings/engine-version.ts';
import { err, ok, type Result } from '../../sim/engine/result.ts';
import { commandFrom } from './arguments.ts';
import { fuzzQuestion } from './fuzz.ts';
import { labQuestion } from './lab.ts';
import type { CliCommand } from './program.ts';
import type { ShardedQuestion } from './shards/question.ts';

/** What a command asks, as something that many machines can share. */
export function questionOf(command: CliCommand, older?: EngineVersion): Result<ShardedQuestion> {
  if (command.name === 'fuzz') return ok(fuzzQuestion(command, older));
  if (command.name === 'lab') return labQuestion(command, older);
  return err(`${command.name} cannot be split into shards.`);
}

/** The same from the words of a command. */
export function questionIn(
  argv: readonly string[],
  older?: EngineVersion,
): Result<ShardedQuestion> {
  const command = commandFrom(argv);
  return command.ok ? questionOf(command.value, older) : command;
}
