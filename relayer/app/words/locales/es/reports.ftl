## The opening entry

field-first-entry = Inicio de las cuentas
hint-first-entry = El saldo inicial no cuenta como ingreso.
opening-entry-tick = Es el saldo inicial: dinero que el grupo ya tenía en esta fecha
opening-entry-fold = Elegir el saldo inicial
opening-entry-about = El saldo inicial no es un ingreso. Incluye los movimientos del extracto anteriores a su fecha.
opening-entry-none = Ninguno: el grupo empezó sin dinero
field-opening-entry = Apunte con el que empezaron los libros
submit-mark-opening = Guardar
fault-opening-entry = Un saldo inicial no puede tener pagador ni estar en libros conjuntos.

## Statements

statement-in-opening = Incluidos en el saldo inicial ({ $count })
statement-is-in-opening = Los libros empezaron este día. ¿El saldo inicial ya incluye este movimiento?
statement-is-in-batch = Este movimiento y otros del mismo día suman un apunte de los libros. ¿Son el mismo dinero?
statement-quotes-reference = Lleva la referencia de un pago entre grupos. Elige Cambiar para anotarlo como transferencia de ese pago
statement-before-opening = Apuntes anteriores al saldo inicial: { $count }. Si ese saldo los incluye, cuentan dos veces. Puedes anularlos en Contabilidad.
bank-before-books = Este extracto termina el { $day }, antes del inicio de los libros. No hay nada que anotar.
fault-statement-rows = El archivo tiene al menos { $count } filas y un extracto admite { $limit }. Descarga de tu banco un periodo más corto.

## The year's report

report-other-income = Otros ingresos
position-heading = Situación a { $day }
position-has = El grupo tiene
position-is-owed = Le deben
position-owes = Debe
position-net = Queda
position-bank = Dinero en el banco
position-with-holder = Dinero en la cuenta bancaria de otro grupo
position-advanced = Adelantado a grupos conjuntos
position-from-holder = Adelantado por el titular de la cuenta
position-share = Participación en { $group }
position-arrears = Cuotas sin pagar
position-advances = Cuotas pagadas por adelantado
position-dues = Cuotas a { $group }
position-overpaid = Pagos en exceso
position-costs-owed = Costes compartidos por aprobar
position-costs-due = Costes compartidos que los socios aún deben aprobar
position-other-debts = Otras deudas
position-stakes = Dinero propio de los miembros
position-capital = Capital social de los miembros
position-reserves = Reservas
position-shortfall = Déficit
position-capital-used = Capital gastado, por ejemplo en inmuebles
position-basis = No se incluyen equipos, existencias ni préstamos.

## Share capital and write-offs

capital-and-balance = A { $day }, los miembros tienen en total { $capital } de capital social, y el grupo tiene { $balance }.
capital-partly-covered = Si se devolvieran todas las aportaciones por igual, ese dinero cubriría { $covered } de estos { $amount }.
capital-overdrawn = Se devuelven { $amount } más que el capital social de este miembro. Revisa su cuenta antes de pagar.
fault-capital-repaying = Una propuesta devolvería { $amount } de capital social a { $member }, y este cambio dejaría menos. Retira antes la propuesta o espera su resultado.
adjustment-close-debt = Cerrar esta deuda
adjustment-close-debt-about = La baja ya cuenta como gasto. Este apunte suma toda la deuda, de modo que en los libros solo queda el dinero que llegó.
adjustment-excess = Aprobar { $amount } más que ya se han pagado a { $name }
adjustment-write-off = Dar de baja { $amount } que se deben al grupo. No se transfiere dinero

## Stored values that can't be parsed

unreadable-warning = Algunas cifras pueden ser incorrectas. El sitio no puede leer { $count } de los registros guardados en { $topics }.
unreadable-accounts = las cuentas de los miembros
unreadable-statement = el extracto bancario
unreadable-transfers = las transferencias
unreadable-settings = los ajustes de los libros
unreadable-advice = No se ha borrado nada. Pide a quien aloja el sitio que repare los registros, o vuelve a anotar lo que falte.
need-check-figures = Revisa los libros
submit-figures-checked = He revisado las cifras
checkup-books = Libros de los grupos
unreadable-none = No hay registros ilegibles pendientes de revisión.
unreadable-found = El sitio no puede leer { $count } de los registros guardados: { $rows }.
unreadable-remedy = La tabla unreadable_rows los enumera. Repáralos con una copia de seguridad y reinicia, o pide a la tesorería que los anote de nuevo. Después, la tesorería retira este aviso en Contabilidad.
