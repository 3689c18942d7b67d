// Saves a file that shows which columns a list can have.
import { download } from '../../parts/download';
import type { Kind } from './kind';

export const saveTemplate = ({ name, lines }: Kind['template']): void =>
  download(new Blob([`\ufeff${lines.join('\r\n')}\r\n`], { type: 'text/csv' }), name);

const PERSON = 'name,email,phone,postal_address,customer_number';
const ADA = 'Ada Lovelace,ada@example.org,01632 960001,"3 Mill Road, Ely",417';

export const TEMPLATES = {
  customers: {
    name: 'customers.csv',
    lines: [`${PERSON},tags,notes,newsletter`, `${ADA},Volunteer,Prefers the aisle,no`],
  },
  tickets: {
    name: 'tickets.csv',
    lines: [
      'Order number,Ticket code,Event,Date,Time,Venue,Section,Row,Seat number,Ticket type,Price,Name,Email',
      'AB123,7315530012345,Hamlet,2026-12-31,19:30,Playhouse,Stalls,A,1,Adult,45.00,Ada Lovelace,ada@example.org',
      'AB123,7315530012352,Hamlet,2026-12-31,19:30,Playhouse,Stalls,A,2,Child,20.00,Ada Lovelace,ada@example.org',
    ],
  },
  subscribers: {
    name: 'subscribers.csv',
    lines: [
      `subscription,${PERSON},place,ticket_type,since,paid,language`,
      `Thursdays,${ADA},Stalls A 7,Adult,2009-09-01,no,en`,
      `Thursdays,${ADA},Stalls A 8,Adult,2009-09-01,no,en`,
    ],
  },
  members: {
    name: 'members.csv',
    lines: [`scheme,${PERSON},number,valid_until,language`, `Friends,${ADA},F-0457,2031-12-31,en`],
  },
};
