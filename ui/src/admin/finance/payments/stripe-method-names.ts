//! The brand names of Stripe's payment methods, which are the same in every language.
const IRREGULAR: Partial<Record<string, string>> = {
  blik: 'BLIK',
  eps: 'EPS',
  ideal: 'iDEAL',
  mb_way: 'MB WAY',
  mobilepay: 'MobilePay',
  p24: 'Przelewy24',
  pay_by_bank: 'Pay by Bank',
  paypal: 'PayPal',
  paypay: 'PayPay',
  twint: 'TWINT',
  upi: 'UPI',
  wechat_pay: 'WeChat Pay',
};

export const stripeMethodName = (method: string): string =>
  IRREGULAR[method] ?? method.replaceAll('_', ' ').replace(/\b\w/g, (letter) => letter.toUpperCase());
