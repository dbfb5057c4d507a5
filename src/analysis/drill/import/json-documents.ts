/** Finds the JSON documents in text that was copied from a terminal. */

export interface ScannedText {
  readonly documents: readonly unknown[];
  /** The text of each document. */
  readonly sources: readonly string[];
  /** The text around the documents, such as prompts and error messages. */
  readonly remainder: string;
  /** Set if the text has a description of a database that is not valid JSON. */
  readonly defect: 'truncated' | 'malformed' | null;
}

/** Matches a key of the output with its value, but not a `--query` expression in a prompt. */
const DATABASE_KEY = /"(DB(Cluster|Instance)\w{0,20}|(format|terraform)_version)"\s*:\s*["[{]/;

/** Matches color codes, and the lines that a pager adds between screens. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: terminal escape sequences start with ESC
const TERMINAL_NOISE = /\x1b\[[\d;?]*[a-zA-Z]|^(:|\(END\)|-- ?More {0,2}--) *$/gm;

/** Matches the marks that email and chat put before quoted lines. */
const QUOTE_MARKS = /^>[> ]*/gm;

/** Returns the index after the bracket that closes the one at `start`, or null if none does. */
function findDocumentEnd(text: string, start: number): number | null {
  let depth = 0;
  let isInString = false;
  for (let index = start; index < text.length; index++) {
    const char = text.charAt(index);
    if (char === '\\') index++;
    else if (char === '"') isInString = !isInString;
    else if (isInString) continue;
    else if ('{['.includes(char)) depth++;
    else if ('}]'.includes(char) && --depth === 0) return index + 1;
  }
  return null;
}

/** Returns undefined for invalid JSON. The parser's message is dropped because it quotes the input. */
function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/**
 * Undoes a second encoding. If the AWS CLI is piped straight into PowerShell's `ConvertTo-Json`, its
 * output becomes a JSON string or an array of lines.
 */
function unwrapEncodedText(text: string): string {
  if (!/\\"DB(Cluster|Instance)/.test(text)) return text;
  const lines = [parseJson(text.trim())].flat();
  return lines.every((line) => typeof line === 'string') ? lines.join('\n') : text;
}

/** Invalid JSON is slow to reject, and no prompt has this many fragments that look like JSON. */
const MAX_INVALID_FRAGMENTS = 1_000;

export function scanJsonDocuments(input: string): ScannedText {
  // Chat and email indent with no-break spaces.
  const text = unwrapEncodedText(
    input.replaceAll('\u00a0', ' ').replace(QUOTE_MARKS, '').replace(TERMINAL_NOISE, ''),
  );
  // A bracket in a prompt, as in "[user@host ~]$" or "DBClusters[0]", does not match.
  const opening = /\{\s*"|\[\s*["[{]/g;
  const documents: unknown[] = [];
  const sources: string[] = [];
  let remainder = '';
  let position = 0;
  let invalidCount = 0;
  for (let match = opening.exec(text); match !== null; match = opening.exec(text)) {
    const end = findDocumentEnd(text, match.index);
    const source = text.slice(match.index, end ?? text.length);
    const parsed = parseJson(source);
    opening.lastIndex = match.index + source.length;
    if (parsed !== undefined) {
      documents.push(parsed);
      sources.push(source);
      remainder += `${text.slice(position, match.index)}\n`;
      position = opening.lastIndex;
    } else if (DATABASE_KEY.test(source) || ++invalidCount > MAX_INVALID_FRAGMENTS) {
      return { documents, sources, remainder, defect: end === null ? 'truncated' : 'malformed' };
    }
  }
  remainder += text.slice(position);
  // A key outside any document means that the beginning scrolled out of the terminal.
  const defect = /^[ \t]*"\w+"[ \t]*:/m.test(remainder) ? 'truncated' : null;
  return { documents, sources, remainder, defect };
}
