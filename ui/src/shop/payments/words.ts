//! The words of bank transfers and gift vouchers, loaded with what shows them.
import './paying.css';

export { tell } from 'texts:paying';
