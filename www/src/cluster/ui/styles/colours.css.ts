/** The colours and fonts of the elements and of built notes. This is plain text, because built notes have no Lit. */
export const colourVariables = `
  --_ground: var(--raft-ground, light-dark(#ffffff, #0f141a));
  --_surface: var(--raft-surface, light-dark(#ffffff, #19212b));
  --_panel: var(--raft-surface, light-dark(#f4f5f8, #171e27));
  --_ink: var(--raft-ink, light-dark(#161b22, #e9eef4));
  --_muted: var(--raft-muted, light-dark(#57606a, #9aa7b4));
  --_line: var(--raft-line, light-dark(#d5dae1, #2c3743));
  --_accent: var(--raft-accent, light-dark(#5b3fd6, #a594ff));
  --_danger: var(--raft-danger, light-dark(#c4162a, #ff6b73));
  --_success: var(--raft-success, light-dark(#15803d, #4cc974));
  /* The outline colour of controls, which contrasts with their background. */
  --_edge: color-mix(in srgb, var(--_muted) 75%, var(--_surface));
  --_on-accent: light-dark(#ffffff, #14102b);
  --_tint: color-mix(in srgb, var(--_accent) 12%, transparent);
  --_font: var(--raft-font, system-ui, sans-serif);
  --_mono: var(--raft-mono, ui-monospace, "Cascadia Mono", Menlo, Consolas, monospace);
`;
