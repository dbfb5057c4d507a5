/** Finds the English words with which a tutorial marks a code block as an example not to follow. */

/** Matches a sentence that warns against the block below it. */
const PROHIBITION =
  /\b(?:do not|don['’]t|never)[*_]*\s+(?:run|execute|do|write|try)\s+(?:this|these|the following)\b|[❌✗✘❎🚫⛔👎]|:x:/iu;
const BAD =
  'wrong|bad|incorrect|invalid|unsafe|dangerous|broken|buggy|mistake|anti-?pattern|not (?:ok|okay|recommended|this|like this)|what not to do';
const NOUN = 'way|example|query|statement|version|code|sql|approach|practice|usage|idea';
/** Matches a label such as “Wrong:” or “A bad example”, but not “Fix the wrong price:”. */
const LABEL = new RegExp(
  String.raw`(?:^|[.!:(—–-] ?|\bis )(?:(?:the|an?|common) )*(?:(?:${BAD})(?: (?:${NOUN})s?)?|(?:do not|don['’]t|never|avoid)(?: do| use)?(?: this| these)?)(?: #?\d+)? ?(?:[:!(),—–-]|\.?$)`,
  'i',
);
/** In “Wrong! Use this instead:”, the block is the correction. */
const CORRECTION = /\b(?:instead|right|correct|better|good|fixed|fix it)\W*$/i;
const MAX_LABEL_LENGTH = 500;
const HEADING = /^[\s>]*(?:#+ |(?:\*\*|__).*(?:\*\*|__)\W*$)/;
const COMMENT = /(?:--|#|\/\*) .*/g;

function isWarning(line: string): boolean {
  if (PROHIBITION.test(line)) return true;
  if (line.length > MAX_LABEL_LENGTH) return false;
  const words = line.replace(/[*_]|<\/?\w+>/g, '').replace(/^\P{L}+|[\s/]+$/gu, '');
  return LABEL.test(words) && !CORRECTION.test(words);
}

/** Returns the line above the block, its heading or one of its comments, if that is a warning. */
export function findWarning(above: string, maskedCode: string): string | undefined {
  const lines: readonly string[] = above.match(/\S.*/g) ?? [];
  const last = lines.at(-1) ?? '';
  const isTitle = (line: string) => HEADING.test(line) || /^\S+(?: \S+)?:\s*$/.test(line);
  const title = CORRECTION.test(last) ? '' : (lines.slice(0, -1).findLast(isTitle) ?? '');
  return [last, HEADING.test(last) ? '' : title, ...(maskedCode.match(COMMENT) ?? [])].find(
    isWarning,
  );
}

/** These words are too common to doubt any block, but suffice for a change of every row. */
const CAUTION =
  /\b(?:warning|caution|careful|danger|instead of|omit|without (?:an? |the )?`?where|(?:do not|don['’]t|never) (?:run|execute))/i;

/** Returns the line above or below a block, if it urges caution. */
export function findCaution(above: string, below: string): string | undefined {
  const next = /\S.*/.exec(below)?.[0] ?? '';
  // A line that ends with a colon is about the next block.
  const lines = [above.match(/\S.*/g)?.at(-1) ?? '', /:[\s*_]*$/.test(next) ? '' : next];
  return lines.find((line) => CAUTION.test(line));
}
