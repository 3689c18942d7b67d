//! The mail form's values, to and from the API, and the settings of common providers.
import type { Schemas } from '$lib/api/client';

type Server = Schemas['MailServer'];
/** An empty number field is null. */
type Count = number | null;

export type MailForm = {
  host: string;
  port: Count;
  security: Server['security'];
  signIn: 'password' | 'microsoft' | 'none';
  user: string;
  secret: string;
  /** Microsoft's id of the directory, or the URL of another token endpoint. */
  tenant: string;
  clientId: string;
  sender: string;
  replyTo: string;
  perMinute: Count;
  perHour: Count;
  perDay: Count;
  connections: Count;
};

const ordinary = { signIn: 'password', perMinute: null, perHour: null, perDay: null } as const;
export const PRESETS: Record<string, Partial<MailForm>> = {
  'Microsoft 365': {
    ...ordinary,
    host: 'smtp.office365.com',
    port: 587,
    security: 'starttls',
    signIn: 'microsoft',
    perMinute: 30,
    perDay: 10_000,
    connections: 3,
  },
  'Gmail, Google Workspace': { ...ordinary, host: 'smtp.gmail.com', port: 465, security: 'tls', perDay: 500 },
  Brevo: { ...ordinary, host: 'smtp-relay.brevo.com', port: 587, security: 'starttls' },
  Mailgun: { ...ordinary, host: 'smtp.mailgun.org', port: 465, security: 'tls' },
  Postmark: { ...ordinary, host: 'smtp.postmarkapp.com', port: 587, security: 'starttls' },
  SendGrid: { ...ordinary, host: 'smtp.sendgrid.net', port: 587, security: 'starttls' },
};

export const USUAL_PORTS = { tls: 465, starttls: 587, none: 25 } as const;
const MICROSOFT = /^https:\/\/login\.microsoftonline\.com\/([^/]+)\/oauth2\/v2\.0\/token$/;

export const toForm = (server?: Server | null): MailForm => ({
  host: server?.host ?? '',
  port: server?.port ?? USUAL_PORTS.tls,
  security: server?.security ?? 'tls',
  signIn: server?.oauth ? 'microsoft' : server && !server.user ? 'none' : 'password',
  user: server?.user ?? '',
  secret: '',
  tenant: server?.oauth?.token_url.replace(MICROSOFT, '$1') ?? '',
  clientId: server?.oauth?.client_id ?? '',
  sender: server?.sender ?? '',
  replyTo: server?.reply_to ?? '',
  perMinute: server?.per_minute || null,
  perHour: server?.per_hour || null,
  perDay: server?.per_day || null,
  connections: server?.connections ?? 3,
});

const tokenUrl = (tenant: string) =>
  tenant.includes('://') ? tenant : `https://login.microsoftonline.com/${tenant}/oauth2/v2.0/token`;

export const toRequest = (form: MailForm): Schemas['MailSettingsBody'] => ({
  server: {
    host: form.host.trim(),
    port: form.port ?? 0,
    security: form.security,
    user: form.signIn === 'none' ? '' : form.user.trim(),
    oauth:
      form.signIn === 'microsoft' ? { token_url: tokenUrl(form.tenant.trim()), client_id: form.clientId.trim() } : null,
    sender: form.sender,
    reply_to: form.replyTo,
    per_minute: form.perMinute ?? 0,
    per_hour: form.perHour ?? 0,
    per_day: form.perDay ?? 0,
    connections: form.connections,
  },
  secret: form.signIn === 'none' ? null : form.secret || null,
});

/** The server reports a refused certificate as a failed connection, whose remedies would not help. */
export const causeOf = (cause: string, reply: string): string =>
  cause === 'unreachable' && /certificate/i.test(reply) ? 'certificate' : cause;

/** Whether the server would use the saved secret for these values. */
export function keepsSecret(form: MailForm, saved?: Server | null): boolean {
  const connection = ({ host, port, security, user, oauth }: Server) =>
    JSON.stringify([host, port, security, user, oauth?.token_url, oauth?.client_id]);
  return !!saved && connection(toRequest(form).server) === connection(saved);
}
