import { printSelect } from './print-select.ts';
import { literal, name, valueText } from './print-words.ts';
import type { Disks, Simulated, SystemStatement, Variable } from './system.ts';

export function printSystem(statement: SystemStatement): string {
  switch (statement.does) {
    case 'select-variables': {
      const parts = statement.columns.map(({ value, as }) =>
        typeof value === 'object' && value?.is === 'variable'
          ? variableText(value, as)
          : valueText({ value, as }),
      );
      return `SELECT ${parts.join(', ')}`;
    }
    case 'show-variables':
      return `SHOW ${statement.global ? 'GLOBAL ' : ''}VARIABLES LIKE ${literal(statement.like)}`;
    case 'show-volume-status':
      return 'SHOW VOLUME STATUS';
    case 'select-replicas':
      return printSelect(statement.select);
    case 'crash':
      return `ALTER SYSTEM CRASH ${statement.what.toUpperCase()}`;
    case 'simulate': {
      const { ppm, fault, seconds } = statement;
      return `ALTER SYSTEM SIMULATE ${ppm / 10_000} PERCENT ${faultText(fault)} FOR INTERVAL ${seconds} SECOND`;
    }
  }
}

function variableText(variable: Variable, as: string): string {
  const text = `@@${variable.global ? 'GLOBAL.' : ''}${variable.name}`;
  return as === text ? text : `${text} AS ${name(as)}`;
}

const inText = (disks: Disks): string =>
  disks === null ? '' : ` IN ${disks.of.toUpperCase()} ${disks.index}`;

function faultText(fault: Simulated): string {
  switch (fault.is) {
    case 'replica-failure':
      return `READ REPLICA FAILURE TO ${fault.replica === null ? 'ALL' : literal(fault.replica)}`;
    case 'disk-failure':
      return `DISK FAILURE${inText(fault.in)}`;
    case 'disk-congestion':
      return `DISK CONGESTION${inText(fault.in)} BETWEEN ${fault.fromMs} AND ${fault.toMs} MILLISECONDS`;
  }
}
