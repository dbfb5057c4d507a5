/**
 * Reads a SQL file, such as the output of mysqldump or a script written by hand.
 *
 * The statements are applied in file order to a model of each table (`dump-tables.ts`): its
 * definition, and the list of its rows and changes. `to-source-table.ts` then converts each table
 * to SQL that Redoscope supports. Definitions are adapted by `../../definition`, like typed ones.
 */

import { rejectSql, SqlRejectionError } from '../../../sim/database/refusal.ts';
import { type ParsedAlter, readAlter } from '../../definition/alter-table.ts';
import { readCreateDatabase, readCreateTable } from '../../definition/create-table.ts';
import { quoteName, TokenReader, UnexpectedTokenError } from '../../definition/token-reader.ts';
import { toPlainSql } from '../../parse-sql.ts';
import { describeSyntaxErrorAt } from '../../syntax-error.ts';
import { keepsZeroKeys } from '../../text/no-op-statements.ts';
import { needsPreview } from '../../text/preview.ts';
import {
  findUnclosedQuoteLine,
  maskQuotes,
  QUOTED,
  replaceWithSpaces,
  splitAtTopLevelCommas,
  splitStatements,
} from '../../text/split-sql.ts';
import { messagesOf } from '../../text/sql-reading.ts';
import { type ImportPlan, planImport } from '../tables.ts';
import { applyAlterClause } from './apply-alter.ts';
import { deferClause, isAlterStep } from './constraints.ts';
import type { DumpTable } from './dump-table.ts';
import { DumpTables } from './dump-tables.ts';
import { readInsertedRows, readInsertVerb } from './read-insert.ts';
import { type ConvertedTable, toSourceTable } from './to-source-table.ts';
import { applyTrigger, triggerStatementsIn } from './triggers.ts';

/**
 * Matches the DELIMITER blocks that define triggers and procedures, in which a semicolon does not
 * end the statement. It also matches quoted text, so that its contents are skipped.
 */
const ROUTINES = new RegExp(
  String.raw`${QUOTED}|(DELIMITER(?<=(?:^|(?:;|(?<!.))\s*)DELIMITER) +(?!;\s*$)\S+.*?(?:^ *DELIMITER +;\s*$|(?!.)))`,
  'gims',
);
/** Statements that are skipped without a warning, because they do not affect the imported rows. */
const IGNORED_STATEMENT = /^(?:drop |(?:un)?lock |release savepoint )/i;
/** Matches the start of a statement inside another one that cannot contain it. */
const SWALLOWED_STATEMENT =
  /^(?!show |explain |create .*\b(?:trigger|procedure|event) ).*? ((?:insert|replace) into|update(?= \S+ set )|delete from|(?:create|alter|drop|truncate) table|start transaction|(?:begin|rollback)$)\b/i;

/** Handles a statement and returns true, or returns false without consuming any of it. */
type Handler = (reader: TokenReader, tables: DumpTables) => boolean;

const handleDefinition: Handler = (reader, tables) => {
  if (reader.accept('USE')) tables.use(reader.name('database'));
  else if (reader.accept('CREATE DATABASE', 'CREATE SCHEMA'))
    tables.createDatabase(readCreateDatabase(reader));
  else if (reader.accept('CREATE TABLE')) tables.create(readCreateTable(reader));
  else if (reader.accept('DROP TABLE', 'DROP TABLES')) {
    reader.accept('IF EXISTS');
    for (const name of reader.list(() => reader.tableName())) tables.drop(name);
  } else if (reader.accept('DROP DATABASE', 'DROP SCHEMA')) {
    reader.accept('IF EXISTS');
    tables.dropDatabase(reader.name('database'));
  } else if (reader.accept('RENAME TABLE')) {
    reader.list(() => {
      const from = reader.tableName();
      reader.expect('TO');
      tables.rename(from, reader.tableName());
    });
  } else {
    const alter = readAlter(reader);
    if (alter) applyAlter(alter, tables);
    return alter !== null;
  }
  return true;
};

const TABLE_RENAME = /^rename (?!(?:column|index|key) )(?:to |as )?/i;

function applyAlter({ name, clauses }: ParsedAlter, tables: DumpTables): void {
  const table = tables.get(name);
  let newName: string | null = null;
  for (const clause of clauses) {
    const text = clause.kind === 'other' ? clause.text : '';
    if (/^(?:dis|en)able keys$/i.test(text)) continue;
    if (table.definition === null) rejectSql('The file does not create this table.');
    if (TABLE_RENAME.test(text)) newName = text.replace(TABLE_RENAME, '');
    else if (!deferClause(table, clause))
      table.definition = applyAlterClause(table.definition, clause, table.steps);
  }
  if (newName !== null) tables.rename(name, new TokenReader(newName).tableName());
}

const handleWrite: Handler = (reader, tables) => {
  const insertVerb = readInsertVerb(reader);
  const verb = insertVerb ?? reader.accept('UPDATE', 'DELETE FROM', 'TRUNCATE TABLE', 'TRUNCATE');
  if (verb === null) return false;
  const table = tables.get(reader.tableName());
  if (insertVerb)
    for (const row of readInsertedRows(reader, insertVerb, table)) table.steps.push(row);
  else if (verb.startsWith('TRUNCATE') && table.definition) {
    const { countsFrom: _, ...options } = table.definition.options;
    Object.assign(table, {
      definition: { ...table.definition, options },
      steps: table.steps.filter(isAlterStep),
    });
  } else table.steps.push(`${verb} ${quoteName(table.name)} ${reader.rest()}`.trim());
  return true;
};

/** Matches an assignment to the session's variable. A global one affects only later sessions. */
const AUTOCOMMIT =
  /^(?:(?:session|local) |@@(?:(?:session|local) ?\. ?)?)?`?autocommit`? ?:?= ?[('"]*([@\w]+)/i;

/** Tracks the file's transactions, so that ROLLBACK discards the steps that it undoes. */
class Transactions {
  /** The number of steps in each table at each savepoint. The transaction's start is named ''. */
  readonly #savepoints = new Map<string, ReadonlyMap<DumpTable, number>>();
  #isAutocommit = true;

  #save(name: string, { all }: DumpTables): void {
    this.#savepoints.set(name, new Map(all.map((table) => [table, table.steps.length])));
  }

  /** Ends the open transaction. DDL does so implicitly. */
  commit(tables: DumpTables): void {
    this.#savepoints.clear();
    if (!this.#isAutocommit) this.#save('', tables);
  }

  hasUncommittedSteps({ all }: DumpTables): boolean {
    const counts = this.#savepoints.get('');
    return !!counts && all.some((table) => table.steps.length > (counts.get(table) ?? 0));
  }

  /** Only a change from off to on commits. Turning it off leaves an open transaction as it is. */
  #assign(assignments: string, tables: DumpTables): void {
    for (const assignment of splitAtTopLevelCommas(assignments)) {
      const value = AUTOCOMMIT.exec(assignment)?.[1];
      const isOn = value === undefined ? this.#isAutocommit : !/^(?:0+|off|false)$/i.test(value);
      if (isOn === this.#isAutocommit) continue;
      this.#isAutocommit = isOn;
      if (isOn || !this.#savepoints.has('')) this.commit(tables);
    }
  }

  readonly handle: Handler = (reader, tables) => {
    if (reader.accept('SET')) this.#assign(reader.rest(), tables);
    else if (reader.accept('BEGIN', 'START TRANSACTION')) this.#save('', tables);
    else if (reader.accept('COMMIT')) this.commit(tables);
    else if (reader.accept('SAVEPOINT')) this.#save(reader.name('savepoint').toLowerCase(), tables);
    else if (reader.accept('ROLLBACK WORK', 'ROLLBACK')) this.#rollBack(reader, tables);
    else return false;
    return true;
  };

  #rollBack(reader: TokenReader, tables: DumpTables): void {
    const name = reader.accept('TO SAVEPOINT', 'TO') ? reader.name('savepoint').toLowerCase() : '';
    const counts = this.#savepoints.has('') && this.#savepoints.get(name);
    if (counts) for (const table of tables.all) table.steps.splice(counts.get(table) ?? 0);
    if (name === '') this.commit(tables);
  }
}

/** Returns the first words of a statement, to identify it in a warning. */
function statementLabel(sql: string): string {
  if (
    /^create (?:or replace )?(?:(?:algorithm|definer) ?= ?\S+ |sql security \w+ )*view /i.test(sql)
  )
    return 'CREATE VIEW';
  const words =
    /^(?:(?:create|alter) table (?:if not exists )?|(?:insert|replace) into )?\S+(?: \w+)?/i;
  const [start = ''] = (words.exec(sql)?.[0] ?? '').split('(');
  return start.trim().slice(0, 80);
}

/** Runs `action`. If it rejects the SQL, returns the reason, and otherwise null. */
function catchProblem(sql: string, action: () => void): string | null {
  try {
    action();
    return null;
  } catch (error) {
    if (error instanceof SqlRejectionError) return error.message;
    if (!(error instanceof UnexpectedTokenError)) throw error;
    return describeSyntaxErrorAt(sql, error.offset, 'without position');
  }
}

async function readStatements(text: string, pause?: () => Promise<void>): Promise<DumpTables> {
  const tables = new DumpTables();
  const transactions = new Transactions();
  const rest = text.replace(ROUTINES, (all, block) =>
    block ? triggerStatementsIn(block) + replaceWithSpaces(block) : all,
  );
  const quoteLine = findUnclosedQuoteLine(rest);
  if (quoteLine !== null)
    tables.warnings.add(
      `A quote on line ${quoteLine} is not closed, so the statements from there on may be missing. Close the quote, or double it if it is an apostrophe.`,
    );
  if (rest !== text)
    tables.warnings.add(
      'Triggers, procedures and any other statements with a custom DELIMITER were skipped.',
    );
  for (const { normalized: sql } of splitStatements(rest)) {
    await pause?.();
    const skipped = `${statementLabel(sql)} … was skipped.`;
    const problem = catchProblem(sql, () => {
      if (applyTrigger(sql, tables)) return;
      const reader = new TokenReader(sql);
      const isHandled = [handleWrite, handleDefinition, transactions.handle].some((handle) =>
        handle(reader, tables),
      );
      if (!isHandled && !IGNORED_STATEMENT.test(sql)) tables.warnings.add(skipped);
    });
    if (problem !== null) tables.warnings.add(`${skipped} ${problem}`);
    const swallowed = SWALLOWED_STATEMENT.exec(maskQuotes(sql))?.[1]?.toUpperCase();
    if (swallowed)
      tables.warnings.add(`${swallowed} … was skipped, because a semicolon is missing before it.`);
    if (/^(?:create|alter|drop|truncate|rename) /i.test(sql)) transactions.commit(tables);
  }
  if (transactions.hasUncommittedSteps(tables))
    tables.warnings.add(
      'The file does not commit its last transaction, but its changes were kept.',
    );
  return tables;
}

export async function importSqlDump(
  text: string,
  pause?: () => Promise<void>,
): Promise<ImportPlan> {
  const reading = await toPlainSql(text);
  if (needsPreview(reading)) return { tables: [], warnings: [], toPreview: reading };
  const dump = await readStatements(reading.sql, pause);
  const { all, warnings, firstDatabase } = dump;
  const hasZeroKeys = keepsZeroKeys(text);
  const converted = new Map<string, ConvertedTable>();
  for (const table of all) {
    const { name, definition, dropsExisting, steps } = table;
    if (definition === null && !dropsExisting && steps.length === 0) continue;
    await pause?.();
    const problem = catchProblem('', () =>
      converted.set(name, toSourceTable(dump.finish(table), hasZeroKeys)),
    );
    if (problem !== null) warnings.add(`${name}: the table definition was skipped. ${problem}`);
    for (const warning of converted.get(name)?.warnings ?? []) warnings.add(`${name}: ${warning}`);
  }
  const sources = [...converted.values()].map(({ source }) => source);
  const plan = await planImport(sources, [...messagesOf(reading), ...warnings]);
  const tables = plan.tables.map((table) => ({
    ...table,
    columns: converted.get(table.name)?.columns ?? [],
  }));
  return { ...plan, tables, ...(firstDatabase === null ? {} : { database: firstDatabase }) };
}
