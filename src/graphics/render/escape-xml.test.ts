import { expect, it } from 'vitest';
import { escapeXml } from './escape-xml.ts';

it('escapes markup characters and keeps other text', () => {
  expect(escapeXml('<b>&"]]> é 👍')).toBe('&lt;b&gt;&amp;&quot;]]&gt; é 👍');
});

it('replaces characters that XML forbids', () => {
  expect(escapeXml('a\0b\u001bc\ud800d\uffffe\tf\n')).toBe('a\ufffdb\ufffdc\ufffdd\ufffde\tf\n');
});
