// Runs before the first paint: a chosen theme or palette must not flash another one.
try {
  const { theme, palette } = JSON.parse(localStorage.getItem('redoscope:settings') ?? '{}');
  // In somebody else's page the address chooses.
  const selectedTheme = /[#&]embed=/.test(location.hash)
    ? /&theme=(\w+)/.exec(location.hash)?.[1]
    : theme;
  if (selectedTheme === 'light' || selectedTheme === 'dark')
    document.documentElement.dataset['theme'] = selectedTheme;
  if (typeof palette === 'string') document.documentElement.dataset['palette'] = palette;
} catch {
  // Storage may be forbidden or damaged; the system's theme then applies.
}
