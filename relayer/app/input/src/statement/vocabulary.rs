//! The words that banks use, as [`crate::fold::words`] writes them. A missing word leads to a question.

// Headings, which are matched by `mentions`.

pub const DATE: &str = "date datum fecha data dato dag day buchungstag buchung wertstellung created posted \
    transactiondate postingdate bookingdate paivamaara kirjauspaiva tarih дата 日付 取引日 日期";
pub(crate) const BOOKING_DATE: &str = "booking booked posting posted post completed processed settled cleared buchung \
    boeking contab comptab bokforing bogfor bokfor ksiegowan zauctovan verrekening kirjaus";
pub(crate) const VALUE_DATE: &str =
    "value valor valeur valuta wertstellung rente interest erteknap due";
pub const AMOUNT: &str = "amount amt importe monto cantidad betrag umsatz bedrag montant importo montante belopp \
    belob belop kwota castka suma summa osszeg maara tutar сумма сума 金額 金额 gross brutto bruto brut net netto neto \
    value valor sum total";
/// These name the amount only if no other heading does.
pub(crate) const WEAK_AMOUNT: &str = "value valor sum total";
pub(crate) const GROSS: &str = "gross brutto bruto brut";
pub(crate) const NET: &str = "net netto neto";
pub(crate) const MONEY_IN: &str = "credit cr in paidin moneyin deposit inflow income received receipts lodgement haber ingreso \
    abono entrada haben gutschrift eingang einnahme bij kredit accredit entrate avere recette insattning inn \
    uznani wplat приход 入金 預入 收入";
pub(crate) const MONEY_OUT: &str = "debit dr out paidout moneyout withdraw outflow spent expense debe cargo gasto retiro salida \
    egreso saida soll belastung lastschrift ausgang ausgabe af debet addebit uscite dare depense uttag ut \
    obciazeni wyplat расход 出金 引出 支出";
pub const BALANCE: &str =
    "balance bal saldo solde kontostand egyenleg zustatek bakiye остаток 残高 余额 disponible";
/// A balance column with one of these isn't the balance after its row.
pub(crate) const OTHER_BALANCE: &str = "before opening previous voor anterior impact";
pub const FEE: &str = "fee fees bankcharge servicecharge commission comision comissao commissioni gebuhr entgelt frais kosten tarifa avgift \
    gebyr poplatek prowizja oplata";
/// A column with one of these isn't in the account's currency.
pub const FOREIGN: &str = "original orig foreign local converted instructed exchange fremd ursprung oorspr origine \
    origen extranjera puvodni";
/// A column of numbers with one of these holds no money that moved.
pub(crate) const NOT_MONEY: &str = "rate kurs umrechnung wechselkurs koers refunded disputed tax vat iva number no nr id card limit code date count";
/// A column of amounts with one of these counts in the smallest unit.
pub(crate) const MINOR_UNITS: &str = "cents pence minor centimos centavos";
pub const CURRENCY: &str = "currency ccy curr moneda divisa wahrung waehrung munt devise monn valuta moeda waluta mena \
    devizanem валюта";
pub const STATUS: &str =
    "status transactionstatus paymentstatus estado statut stato situacao zustand";
pub const TYPE: &str = "type tipo typ art umsatzart kind soort sens direction indicator movimiento naturaleza sign signo";
pub(crate) const PARTY: &str = "payee payer counterparty partner beneficiar merchant recipient sender remitter ordenante \
    empfanger empfaenger auftraggeber begunstig beguenstig zahlungspflichtig zahlungsbeteiligt tegenpartij handelaar \
    contrepartie tiers controparte mottagare avsandare modtager odbiorca nadawca kontrahent protiuctu counteraccount";
pub const NAME: &str = "name naam nombre nom nome namn navn nazev nazwa neve";
pub const DESCRIPTION: &str = "description desc descr details detail narrati memo reference ref particulars message note \
    notes comment remark purpose reason text concepto detalle referencia observaciones movimiento verwendungszweck \
    vwz buchungstext beschreibung omschrijving mededeling toelichting libelle communication motif causale historico \
    tekst beskriv meddelande opis tytul zprava poznamka popis kozlemeny reszletek viesti aciklama описание назначение \
    摘要 内容";
pub const ACCOUNT: &str = "iban account konto rekening cuenta compte szamlaszam";
/// A column with one of these, or of `ACCOUNT`, names no payer and describes nothing.
pub(crate) const NOT_TEXT: &str =
    "bic swift blz cislo bank address adres id code url email card category seller mandate";
/// Card statements have these headings, and often show a purchase as a positive amount.
pub const CARD: &str = "merchant cardmember cardholder cardno cardnumber cardused creditcard kreditkarte kredietkaart \
    tarjeta comercio order";
/// Reports of money received have these headings.
pub const RECEIPTS: &str = "customer donor donation";

// Whole headings and cells, which are matched by `is_listed`.

pub(crate) const PLAIN_DATE: &str = "date datum fecha data dato";
pub(crate) const PLAIN_AMOUNT: &str =
    "amount transactionamount importe monto betrag bedrag montant importo belopp";
/// These columns identify a transaction in every download. A plain `ID` may only number the rows.
pub(crate) const BANK_ID: &str = "transactionid transactionreferencenumber fitid transaktionscode transaktionsid iddetransaccion";
/// Under these headings, a single letter is enough to tell the direction.
pub(crate) const DIRECTION: &str = "creditdebit debitcredit crdr drcr cd dc dk dh sh creditdebitindicator debitcreditindicator \
    cdtdbtind sollhaben sollhabenkennzeichen debehaber debetcredit";
pub const IN: &str = "credit cr crdt cdt in incoming inflow income deposit received moneyin paidin haber abono ingreso \
    entrada credito haben gutschrift eingang einnahme bij kredit avere entrata accredito 入金 收入";
pub const OUT: &str = "debit dr db dbit dbt out outgoing outflow expense expenses withdrawal sent moneyout paidout debe \
    cargo gasto egreso retiro salida saida debito soll lastschrift belastung ausgang ausgabe af debet dare uscita \
    addebito 出金 支出";
/// The letters for money in and for money out. `C` alone could be a credit or a Spanish `cargo`.
pub(crate) const LETTER_PAIRS: [[&str; 2]; 5] =
    [["c", "d"], ["k", "d"], ["h", "s"], ["h", "d"], ["i", "o"]];
pub(crate) const BOOKED: &str = "completed complete posted booked book cleared settled paid success successful succeeded \
    executed processed done ok approved confirmed reconciled unreconciled completado completada realizado realizada \
    contabilizado ejecutado pagado gebucht umsatzgebucht erledigt abgeschlossen ausgefuhrt voltooid geboekt termine effectue \
    execute comptabilise completato eseguito contabilizzato concluido utford bokford";
pub(crate) const NOT_BOOKED: &str = "pending pdng failed failure declined rejected denied cancelled canceled reverted void \
    voided expired scheduled reserved authorised authorized processing onhold hold unsuccessful pendiente fallido \
    fallida rechazado rechazada cancelado cancelada denegado vorgemerkt umsatzvorgemerkt offen ausstehend \
    fehlgeschlagen abgelehnt mislukt geweigerd geannuleerd inbehandeling enattente echoue refuse annule rejete \
    insospeso rifiutato annullato pendente reserverat reservert";

// The words of a row that states a balance or a total.

pub(crate) const BALANCE_LABEL: &str = "balance bal saldo solde kontostand likutis zustatek";
pub const OPENING: &str = "opening beginning starting start initial previous brought bf b inicial anterior alter \
    ancien precedent iniziale ingaende poczatkowe pocatecni anfangssaldo anfangsbestand eroffnungssaldo beginsaldo \
    startsaldo saldovortrag";
pub(crate) const CLOSING: &str = "closing ending end final new carried cf c neuer nouveau finale utgaende koncowe konecny \
    endsaldo endbestand schlusssaldo eindsaldo slutsaldo";
/// These are a whole label on their own.
pub(crate) const BALANCE_COMPOUND: &str = "anfangssaldo anfangsbestand eroffnungssaldo beginsaldo startsaldo saldovortrag \
    endsaldo endbestand schlusssaldo eindsaldo slutsaldo brought carried";
/// No payment is described like this, whatever else its row says.
pub(crate) const CERTAIN_LABELS: &str =
    "openingbalance closingbalance beginningbalance endingbalance";
pub const TOTAL: &str = "total totals subtotal sum turnover totales suma summe gesamt gesamtsumme totaal totale totaux summa";
pub(crate) const LABEL_FILLERS: &str = "as of at on for the forward fwd f period statement account day daily available ledger \
    current grand net in out credits debits amount a al au am per vom do dia de del des du en fin debut periode operations mouvements";

/// Cash machines, card payments and retail chains. Several of these tell a column of payments from one of income.
pub const PURCHASES: &str = "atm bankomat geldautomat cajero pos contactless cardpayment kartenzahlung amazon amzn uber \
    netflix spotify tesco sainsbury walmart costco lidl aldi ikea starbucks mcdonald carrefour mercadona rewe edeka";

// Other words in descriptions. They never decide a direction, only whether to ask about it.

pub(crate) const SPENDING: &str = "purchase pos atm withdrawal cardpayment contactless directdebit rent fee bill supermarket \
    grocer restaurant cafe coffee hotel fuel petrol store shop market insurance hardware stationery amazon amzn paypal \
    uber netflix spotify google apple tesco sainsbury walmart costco lidl aldi ikea shell starbucks mcdonald compra \
    alquiler kartenzahlung lastschrift miete achat";
pub const INCOME: &str = "dues membership subs donation grant deposit salary interest refund sales takings gift cuota \
    donativo donacion subvencion ingreso beitrag spende gutschrift cotisation contributie";
/// A card statement describes the repayment of the card like this.
pub(crate) const REPAYMENT: &str = "thankyou paymentreceived autopay paiementmerci pagorecibido";
