import { rejectUnsupported } from '../refusal.ts';

const TOKEN = /"(?:[^"\\]|\\.)*"|-?\d[\d.eE+-]*/gs;
const utf8 = (text: string): readonly number[] => [...new TextEncoder().encode(text)];

function byLengthAndBytes(a: string, b: string): number {
  const [x, y] = [utf8(a), utf8(b)];
  return x.length - y.length || (x.map((byte, i) => byte - (y[i] ?? 0)).find(Boolean) ?? 0);
}

function printNumber(text: string, isImport: boolean): string {
  if (/^(?:0|-?[1-9]\d{0,17})$/.test(text)) return text;
  const shortest = String(Number(text));
  if (/^-?\d{1,15}\.\d+$/.test(text) && /^-?[\d.]{1,16}$/.test(shortest) && !/^-[0.]+$/.test(text))
    return shortest.includes('.') ? shortest : `${shortest}.0`;
  // A dump has MySQL's spelling already.
  if (isImport) return text;
  return rejectUnsupported(
    `The number ${text} in JSON`,
    'use at most 15 digits, without an exponent',
  );
}

/** Each string starts with `s` if it is text, and with `n` if it holds a number's digits. */
function print(value: unknown): string {
  if (typeof value === 'string')
    return value.startsWith('s') ? JSON.stringify(value.slice(1)) : value.slice(1);
  if (typeof value !== 'object' || value === null) return String(value);
  if (Array.isArray(value)) return `[${value.map(print).join(', ')}]`;
  const members = Object.entries(value).toSorted(([a], [b]) => byLengthAndBytes(a, b));
  return `{${members.map(([key, each]) => `${print(key)}: ${print(each)}`).join(', ')}}`;
}

export function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

/** Returns valid JSON as MySQL shows it, with its own spacing and order of keys. */
export const normalizeJson = (text: string, isImport: boolean): string =>
  print(
    JSON.parse(
      text.replace(TOKEN, (token) =>
        token.startsWith('"') ? `"s${token.slice(1)}` : `"n${printNumber(token, isImport)}"`,
      ),
    ),
  );
